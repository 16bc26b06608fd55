using System.Net;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Kinds.Users.Rendering;
using GitOpsKafka.Core.Kinds.Users.Rotations;
using GitOpsKafka.Worker.Writes;

namespace GitOpsKafka.Worker.Users;

/// <summary>
/// Reconciles the Secrets of users. It keeps an existing credential unless a rotation was requested or a certificate is
/// due for renewal. If another worker writes first, the write fails with a conflict and nothing is lost. Thread-safe.
/// </summary>
internal sealed class CredentialReconciler(
    IKubernetesApi kubernetes,
    IKafkaAdminProvider kafka,
    PredecessorSecrets predecessors,
    PrivilegedNameGuard names,
    PasswordVerifier verifier,
    UserHistories histories,
    WriteRecorder recorder,
    CertificateTimes times,
    TimeProvider time
)
{
    /// <summary>
    /// Ensures that a user's credential exists in its Secret and in Kafka. The Secret is written first, because a
    /// password that could not be stored would lock out the clients. A provided password is already stored, so it
    /// replaces another one in Kafka first, and no Secret ever has one that awaits such a write.
    /// </summary>
    /// <param name="keepsKafkaPassword">Whether Kafka already has the password, so that only the Secret is written.</param>
    /// <param name="defaultIterations">The SCRAM iterations if the manifest specifies none; null for the default.</param>
    /// <returns>
    /// The credential, which is null if GitOpsKafka does not manage one for the user, or the reason to wait for one of
    /// its inputs.
    /// </returns>
    public async Task<Awaited<CredentialInfo?>> ProvisionAsync(
        UserRun run,
        ClientAccess access,
        KafkaPasswords inKafka,
        CancellationToken cancellationToken,
        bool keepsKafkaPassword = false,
        int? defaultIterations = null
    )
    {
        var live = run.Resource.Live!;
        var user = ResourceJson.Read<KafkaUser>(live.Json);
        if (user.Spec.Authentication is null)
            return new(Value: null);
        var mayOverwrite = user.Spec.Authentication.Password is not null && inKafka.Iterations.Count > 0;
        if (user.Status is null && !mayOverwrite)
        {
            try
            {
                // A user without a status rarely has a Secret, so it is not read. The write is create-only, so it
                // cannot replace the credential that an interrupted attempt or another owner has stored.
                return await ProvisionFromAsync(secret: null);
            }
            catch (KubernetesApiException exists) when (exists.IsConflict)
            {
                // The Secret exists, so it is read below.
            }
        }

        return await ProvisionFromAsync(await kubernetes.GetAsync(UserSecrets.KeyOf(user), cancellationToken));

        async Task<Awaited<CredentialInfo?>> ProvisionFromAsync(KubeObject? secret)
        {
            var (choice, wait) = await ChooseAsync(run, user, secret, access, cancellationToken);
            if (wait is not null)
                return wait;
            var check = inKafka.AreNewerThan(user, choice.Stored)
                ? PasswordCheck.Outdated
                : await verifier.CheckAsync(
                    run,
                    user,
                    choice.Kept,
                    inKafka,
                    access,
                    cancellationToken,
                    defaultIterations
                );
            var (credential, denied) = keepsKafkaPassword
                ? new Awaited<UserCredential>(
                    inKafka.AssignRevision(user, choice.Stored?.Credential, choice.Desired, check.IsOutdated),
                    check.Wait
                )
                : await PrepareAsync(run, user, choice, check, inKafka, access, cancellationToken);
            if (denied is not null)
                return denied;

            var maySet = !keepsKafkaPassword && (check.MaySet || check.MayRegenerate || choice.Kept is null);
            var isSet = maySet && mayOverwrite && choice.Kept is null && await SetAsync();
            var result = await WriteSecretAsync(
                live,
                user,
                secret,
                credential,
                access,
                choice.Rotation,
                cancellationToken
            );
            return new(result with { WasSetInKafka = isSet || (maySet && await SetAsync()) });

            Task<bool> SetAsync() => SetPasswordAsync(user, credential, inKafka, cancellationToken, defaultIterations);
        }
    }

    /// <summary>Returns the credential to write, after it has listed the password that this one replaces.</summary>
    private async Task<Awaited<UserCredential>> PrepareAsync(
        UserRun run,
        KafkaUser user,
        Choice choice,
        PasswordCheck check,
        KafkaPasswords inKafka,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        if (check.Wait is not null)
            return check.Wait;
        var stored = choice.Stored?.Credential;
        if (check.MayRegenerate && user.Spec.Authentication!.Password is null)
        {
            // The revision stays, so that a write that keeps failing does not use up the revisions.
            run.NewPassword = Password.Create();
            await histories.AdmitAsync(user, run.NewPassword, replacesUnknown: false, cancellationToken);
            return new((UserCredential.WithPassword)stored! with { Password = run.NewPassword });
        }

        var admitted = await AdmitAsync(
            run,
            user,
            stored,
            choice.Desired,
            check.IsOutdated,
            inKafka,
            access,
            cancellationToken
        );
        if (admitted.Wait is null)
            await histories.RevokeReplacedAsync(user, choice.StoredPassword, admitted.Value, cancellationToken);
        return admitted;
    }

    /// <summary>Returns the desired credential with its revision, or the reason to wait.</summary>
    /// <param name="stored">The credential in the Secret; null if there is none.</param>
    /// <exception cref="KubernetesApiException">The desired password is revoked or outdated.</exception>
    public async Task<Awaited<UserCredential>> AdmitAsync(
        UserRun run,
        KafkaUser user,
        UserCredential? stored,
        UserCredential desired,
        bool isOutdated,
        KafkaPasswords inKafka,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        if (desired is not UserCredential.WithPassword password || (IsSame(stored, password) && !isOutdated))
            return new(inKafka.AssignRevision(user, stored, desired, isOutdated));
        var previous = stored as UserCredential.WithPassword;
        var (lowest, wait) = user.Spec.Authentication!.Password is null
            ? new Awaited<int>(0)
            : await verifier.CheckProvidedAsync(user, previous, password.Password, inKafka, access, cancellationToken);
        if (wait is not null)
            return wait;
        var assigned = (UserCredential.WithPassword)inKafka.AssignRevision(user, stored, desired, isOutdated);
        var replacesUnknown =
            (previous is null || isOutdated) && inKafka.Iterations.Count > 0 && user.Status?.UserName is not null;
        await histories.AdmitAsync(user, password.Password, replacesUnknown, cancellationToken);
        run.NewPassword = password.Password;
        return new(assigned with { Revision = PasswordRevisions.Newest(lowest, assigned.Revision) });
    }

    private static bool IsSame(UserCredential? stored, UserCredential.WithPassword desired) =>
        (stored as UserCredential.WithPassword)?.Password.Reveal() == desired.Password.Reveal();

    /// <param name="secret">The user's Secret; null if it does not exist.</param>
    private async Task<Awaited<Choice>> ChooseAsync(
        UserRun run,
        KafkaUser user,
        KubeObject? secret,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        var authentication = user.Spec.Authentication!;
        var previousSecret = await FindStoredSecretAsync(user, secret, cancellationToken);
        var stored = UserCredential.Read(previousSecret, authentication.Type);
        var handled = previousSecret?.Annotation(MetadataKeys.Rotate);
        var request = run.Rotation;
        var isRequested = request is not null && request != handled;
        var mustRotate = isRequested || RotationSecrets.HasCertificateOfAnotherName(user, previousSecret);
        var (credential, wait) = await ResolveCredentialAsync(
            run,
            user,
            mustRotate ? null : stored,
            access,
            cancellationToken
        );
        if (wait is not null)
            return wait;
        var state = stored is null ? null : new RotationState(user.UserName, stored, Request: null);
        var password = UserCredential.Read(previousSecret, ListenerAuthenticationType.ScramSha512);
        return new(new Choice(credential, state, password, request ?? handled));
    }

    /// <summary>Returns the Secret with the credential that a user keeps or inherits, or null if there is none.</summary>
    /// <param name="secret">The Secret with the desired name; null if it does not exist.</param>
    /// <inheritdoc cref="EnsureOwned" path="/exception"/>
    public async Task<KubeObject?> FindStoredSecretAsync(
        KafkaUser user,
        KubeObject? secret,
        CancellationToken cancellationToken
    )
    {
        if (!await predecessors.MayShareAsync(user, secret, cancellationToken))
            EnsureOwned(user, secret);
        return await FindCurrentSecretAsync(user, secret, cancellationToken)
            ?? await predecessors.FindSecretAsync(user, cancellationToken);
    }

    /// <summary>
    /// Updates the Secret to match the cluster, and renews a certificate that is due. A password is not changed.
    /// </summary>
    /// <param name="live">The live KafkaUser, which must have a managed credential.</param>
    /// <param name="stored">The state in <paramref name="secret"/>.</param>
    public async Task<CredentialInfo> RefreshAsync(
        KubeObject live,
        KubeObject secret,
        RotationState stored,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        var user = ResourceJson.Read<KafkaUser>(live.Json);
        var (existing, rotation) = (stored.Credential, stored.Request);
        var credential = existing is UserCredential.WithCertificate certificate
            ? (await RenewAsync(user, certificate, access, cancellationToken))!
            : existing;
        Task<CredentialInfo> WriteAsync() =>
            WriteSecretAsync(live, user, secret, credential, access, rotation, cancellationToken);
        var renewal = new ServerWrite(
            user.Key,
            ServerWrite.UpdateCertificates,
            $"renew the certificate of user {user.UserName}"
        );
        var result =
            credential == existing
                ? await WriteAsync()
                : await recorder.RecordAsync(renewal, WriteAsync, cancellationToken);
        await verifier.RequireAsync(
            live,
            new RotationState(user.UserName, existing, rotation),
            access,
            cancellationToken
        );
        // Only the change that performs a rotation may report it as complete, because the writer of the Secret may have
        // crashed before it updated Kafka.
        return result with { Rotation = user.Status?.Rotation };
    }

    /// <summary>Sets the password of a user in Kafka. It does nothing for a certificate.</summary>
    /// <param name="inKafka">Decides whether the write is needed; null for a password that is known to be new.</param>
    /// <returns>Whether the password was written.</returns>
    public async Task<bool> SetPasswordAsync(
        KafkaUser user,
        UserCredential credential,
        KafkaPasswords? inKafka,
        CancellationToken cancellationToken,
        int? defaultIterations = null
    )
    {
        if (credential is not UserCredential.WithPassword { Password: var password, Revision: var revision })
            return false;
        var declared = user.Spec.Authentication!.Iterations ?? defaultIterations;
        var iterations = PasswordRevisions.ToIterations(declared, revision);
        if (inKafka?.MustSet(user, iterations) is false)
            return false;
        await kafka.For(user.ClusterKey).SetPasswordAsync(user.UserName, password, iterations, cancellationToken);
        verifier.RecordWrite(user, password);
        return true;
    }

    /// <exception cref="KubernetesApiException">The Secret exists and does not belong to the user.</exception>
    public static void EnsureOwned(KafkaUser user, KubeObject? secret)
    {
        if (secret is not null && !UserSecrets.IsOwnedBy(user, secret))
            throw new KubernetesApiException(
                HttpStatusCode.Forbidden,
                "NameTaken",
                $"{secret.Key} already exists and does not belong to {user.Key}; set spec.secret.name to another name"
            );
    }

    /// <summary>
    /// Returns the Secret with the credential that clients use, or null if there is none. After a change of
    /// <c>spec.secret.name</c>, that is the previous Secret until the new one is written. A Secret with the new name
    /// may remain from an earlier time, with a password that was rotated since.
    /// </summary>
    /// <param name="secret">The Secret with the desired name; null if it does not exist.</param>
    public async Task<KubeObject?> FindCurrentSecretAsync(
        KafkaUser user,
        KubeObject? secret,
        CancellationToken cancellationToken
    ) =>
        user.Status?.Secret is { } name
        && name != secret?.Key.Name
        && await kubernetes.GetAsync(UserSecrets.KeyOf(user, name), cancellationToken) is { } previous
        && UserSecrets.IsOwnedBy(user, previous)
        && (secret is null || IsWrittenAfter(previous, secret))
            ? previous
            : secret;

    /// <summary>
    /// Returns the user-provided password, or else the existing credential. It issues a credential if there is none or
    /// a certificate is due for renewal.
    /// </summary>
    public async Task<Awaited<UserCredential>> ResolveCredentialAsync(
        UserRun run,
        KafkaUser user,
        UserCredential? existing,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        if (user.Spec.Authentication!.Type == ListenerAuthenticationType.Mtls)
        {
            var current = existing as UserCredential.WithCertificate;
            if (await RenewAsync(user, current, access, cancellationToken) is { } certificate)
                return new(certificate);
            return new StepResult.Requeue(
                "AuthorityNotFound",
                $"{user.ClusterKey} has no clients CA yet to issue client certificates"
            );
        }

        if (user.Spec.Authentication.Password is not { SecretKeyRef: var reference })
            return new(existing ?? new UserCredential.WithPassword(Password.Create()));
        var passwordSecret = await kubernetes.GetAsync(UserSecrets.KeyOf(user, reference.Name), cancellationToken);
        if (SecretText.Read(passwordSecret, reference.Key) is { Length: > 0 } text)
        {
            var stored = (existing as UserCredential.WithPassword)?.Password;
            return await CheckProvidedAsync(run, user, new Password(text), stored, access, cancellationToken);
        }

        return new StepResult.Requeue(
            "PasswordNotFound",
            $"the password of {user.Key} was not found in key {reference.Key} of Secret {reference.Name}"
        );
    }

    /// <summary>
    /// Selects the password to use if clients could not log in with the provided one. Only a new user waits, because
    /// the change of a live user may revoke access.
    /// </summary>
    /// <param name="current">The password in the user's Secret; null if there is none, or if it must be replaced.</param>
    private async Task<Awaited<UserCredential>> CheckProvidedAsync(
        UserRun run,
        KafkaUser user,
        Password provided,
        Password? current,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        run.PasswordProblem = null;
        if (ScramCredentials.FindPasswordProblem(provided) is not { } problem)
            return new(new UserCredential.WithPassword(provided));

        // At an adoption or a rebuild, only a login shows that clients may already use this password.
        var isNew = user.Status?.UserName is null;
        if (isNew && await verifier.IsAcceptedAsync(user, provided, access, cancellationToken))
            return new(new UserCredential.WithPassword(provided));

        var reference = user.Spec.Authentication!.Password!.SecretKeyRef;
        var message =
            $"the password in key {reference.Key} of Secret {reference.Name} {problem}, so most clients could not log "
            + "in; store only the password, for example with kubectl create secret --from-literal";
        if (current is null && isNew)
            return new StepResult.Requeue(ScramCredentials.CredentialInvalid, message);

        // A user that is ready with this password may have clients that send it unchanged.
        var wasAccepted =
            current?.Reveal() == provided.Reveal()
            && !run.HasChosen(provided)
            && user.Status?.Conditions.Any(condition => condition.Reason == ScramCredentials.CredentialInvalid) != true;
        run.PasswordProblem = wasAccepted ? null : message;
        // A rotation revokes the current password, which may have leaked.
        var mustReplace = current is null || run.IsRotationRequested;
        return new(new UserCredential.WithPassword(mustReplace ? provided : current!));
    }

    /// <inheritdoc cref="UserCertificates.KeepOrIssue"/>
    /// <exception cref="KubernetesApiException">The existing or the new certificate makes the user a super user.</exception>
    public async Task<UserCredential.WithCertificate?> RenewAsync(
        KafkaUser user,
        UserCredential.WithCertificate? existing,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        var issued = UserCertificates.KeepOrIssue(
            existing?.Issued,
            user,
            access.ClientsCaSecret,
            times,
            time.GetUtcNow()
        );
        if (issued is null)
            return null;
        await names.RequireAsync(user, existing?.Issued, issued, access, cancellationToken);
        return issued == existing?.Issued ? existing : new UserCredential.WithCertificate(issued);
    }

    /// <summary>The resource versions of one type are increasing integers.</summary>
    public static bool IsWrittenAfter(KubeObject secret, KubeObject other) =>
        ulong.TryParse(secret.ResourceVersion, out var version)
        && ulong.TryParse(other.ResourceVersion, out var otherVersion)
        && version > otherVersion;

    private async Task<CredentialInfo> WriteSecretAsync(
        KubeObject live,
        KafkaUser user,
        KubeObject? existing,
        UserCredential credential,
        ClientAccess access,
        string? rotation,
        CancellationToken cancellationToken
    )
    {
        var version = existing?.ResourceVersion ?? Preconditions.CreateOnlyVersion;
        var otherOwners = UserSecrets.OwnersOf(existing).Where(owner => owner.Name != user.Metadata.Name).ToList();
        var secret = UserSecrets.Render(user, live.Uid, credential, access, rotation, version, otherOwners);
        if (!ObjectDiff.Between(secret, existing, MetadataKeys.FieldManager).IsEmpty)
            await kubernetes.ApplyAsync(secret, ObjectWriter.Options, cancellationToken);
        return CredentialInfo.Of(user, credential, access, rotation);
    }

    /// <param name="Stored">The state of the Secret; null if it has no credential of the user's type.</param>
    /// <param name="StoredPassword">The password in the Secret, even if the user's type has changed; or null.</param>
    /// <param name="Rotation">The value of <see cref="MetadataKeys.Rotate"/> that the credential satisfies, or null.</param>
    private sealed record Choice(
        UserCredential Desired,
        RotationState? Stored,
        UserCredential? StoredPassword,
        string? Rotation
    )
    {
        /// <summary>The state of the Secret if the user keeps its password; otherwise null.</summary>
        public RotationState? Kept =>
            Desired is UserCredential.WithPassword password && IsSame(Stored?.Credential, password) ? Stored : null;
    }
}
