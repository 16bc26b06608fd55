using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Kinds.Users.Rendering;
using GitOpsKafka.Core.Kinds.Users.Rotations;

namespace GitOpsKafka.Worker.Users.Rotations;

/// <summary>
/// Reconciles the users that have graceful rotation or a name with a suffix (decision 0021). A new credential reaches the
/// Secret only after every broker accepts it, and the previous one is revoked only after its grace period. Every step
/// starts from the state in the Secret, so another worker can continue after a crash at any point. Thread-safe.
/// </summary>
internal sealed class GracefulRotator(
    IKubernetesApi kubernetes,
    IKafkaAdminProvider kafka,
    CredentialReconciler credentials,
    PredecessorSecrets predecessors,
    PasswordVerifier verifier,
    UserHistories histories,
    CertificateNames certificateNames,
    RotationAccessWriter accessWriter,
    BrokerPropagation propagation,
    TimeProvider time
)
{
    /// <summary>Reconciles the Secret of a user, and its passwords, ACLs and quotas in Kafka.</summary>
    /// <returns>The credential, which is null if the user no longer has one, or the reason to wait.</returns>
    public async Task<Awaited<CredentialInfo?>> ReconcileAsync(
        UserRun run,
        ClientAccess access,
        KafkaPasswords inKafka,
        CancellationToken cancellationToken
    )
    {
        var live = run.Resource.Live!;
        var user = ResourceJson.Read<KafkaUser>(live.Json);
        if (await accessWriter.CheckOwnershipAsync(user, cancellationToken) is { } notOwned)
            return notOwned;
        if (user.Spec.Authentication is null)
        {
            var ownNameOnly = new RotationAccess(user, RotationNames.Granted(user, user.UserName), []);
            await accessWriter.WriteAsync(run, ownNameOnly, isTransition: false, cancellationToken);
            return new(Value: null);
        }

        var liveSecret = await kubernetes.GetAsync(UserSecrets.KeyOf(user), cancellationToken);
        if (!run.IsRotationRequested || !await predecessors.MayShareAsync(user, liveSecret, cancellationToken))
            CredentialReconciler.EnsureOwned(user, liveSecret);
        var currentSecret = await credentials.FindCurrentSecretAsync(user, liveSecret, cancellationToken);
        var found = await FindStartAsync(run, RotationSecrets.Read(user, currentSecret), access, cancellationToken);
        var check = inKafka.AreNewerThan(user, found.Stored)
            ? PasswordCheck.Outdated
            : await verifier.CheckAsync(run, user, found.Stored, inKafka, access, cancellationToken);
        var start = found.After(check);
        var (step, wait) = await PlanAsync(run, user, start, inKafka, access, cancellationToken);
        if (wait is not null)
            return wait;

        var replaced = UserCredential.Read(currentSecret, ListenerAuthenticationType.ScramSha512);
        if (!check.MayRegenerate)
            await histories.RevokeReplacedAsync(user, replaced, step.State.Credential, cancellationToken);
        var secret = new RotationSecretWriter(kubernetes, user, live.Uid, access, liveSecret);
        if (await WriteCurrentAsync(run, start, step, secret, inKafka, cancellationToken) is { } unverified)
            return unverified;
        var (state, pending) = await RotateIfDueAsync(run, step, secret, access, cancellationToken);
        if (pending is not null)
            return pending;
        var issue = new UserEffect.GiveCredential(state.UserName, user.Spec.Authentication.Type);
        if (step.NextName is not null || start.Stored is null || start.Kept is null)
            run.Record(issue);
        return new(secret.Describe(state, time.GetUtcNow()));
    }

    /// <summary>
    /// Updates the Secret to match the cluster, renews a certificate that is due, and reports the end of a grace
    /// period. It does not write to Kafka: the reconciler requests the revocation when it sees the status.
    /// </summary>
    public async Task<CredentialInfo> RefreshAsync(
        KubeObject live,
        KubeObject liveSecret,
        RotationState state,
        ClientAccess access,
        UnknownCertificates unknown,
        CancellationToken cancellationToken
    )
    {
        var user = ResourceJson.Read<KafkaUser>(live.Json);
        var admin = kafka.For(user.ClusterKey);
        UnknownCertificates.EnsureNone(user, await unknown.FindAsync(admin, user, state, cancellationToken));
        // The name of a successor derives from the certificate, so a renewal would hide it.
        var successor = await NewerCertificates.FindSuccessorAsync(admin, user, state, cancellationToken);
        if (successor is null && state.Credential is UserCredential.WithCertificate certificate)
        {
            var current = RotationNames.Rename(user, state.UserName);
            var renewed = await credentials.RenewAsync(current, certificate, access, cancellationToken);
            state = state with { Credential = renewed! };
        }

        var secret = new RotationSecretWriter(kubernetes, user, live.Uid, access, liveSecret);
        await secret.SaveAsync(state, cancellationToken);
        await verifier.RequireAsync(live, state, access, cancellationToken);
        var credential = secret.Describe(state, time.GetUtcNow());
        // Only a change may drop a name from the status, because only a change removes its access.
        var reported = credential.Names ?? new CredentialsStatus { ActiveUserName = state.UserName };
        var names = RotationNames
            .Recorded(user.UserName, user.Status?.Credentials)
            .Union(reported.UserNames, StringComparer.Ordinal);
        // The planner reads only the listed names. This one makes it request the change that completes the rotation.
        if (successor is not null)
            names = names.Union([successor], StringComparer.Ordinal);
        return credential with { Names = reported with { UserNames = [.. names.Order(StringComparer.Ordinal)] } };
    }

    /// <summary>Corrects the state in the Secret with what Kafka and the history show about certificates.</summary>
    private async Task<RotationStart> FindStartAsync(
        UserRun run,
        RotationState? inSecret,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        var user = ResourceJson.Read<KafkaUser>(run.Resource.Live!.Json);
        var admin = kafka.For(user.ClusterKey);
        var request = run.Rotation;
        var isRequested = request is not null && request != inSecret?.Request;
        var unknown = await new UnknownCertificates().FindAsync(admin, user, inSecret, cancellationToken);
        if (!isRequested)
            UnknownCertificates.EnsureNone(user, unknown);
        var stored = await NewerCertificates.WithoutRevokedAsync(admin, inSecret, cancellationToken);
        var newer = await NewerCertificates.FindNameAsync(admin, user, stored, cancellationToken);
        // A broker that is behind still reports the ACLs of a revoked name instead of those of the current one.
        if (
            newer is not null
            && (await histories.ReadAsync(user, cancellationToken)).HasCertificate(newer)
            && await NewerCertificates.HasAclsOnAnyBrokerAsync(admin, stored!.UserName, cancellationToken)
        )
            newer = null;
        // The Secret gets a new certificate for that name, so the clients with the lost one keep working.
        if (newer is not null)
            stored = stored! with { UserName = newer, Previous = null };
        var (valid, replacement) = await certificateNames.AvoidRevokedAsync(
            run,
            stored,
            inSecret?.UserName,
            access,
            cancellationToken
        );
        // The status may not list every name that has ACLs, and each must lose its access when it is replaced.
        if (replacement is not null && (newer is not null || run.IsRotationRequested))
            unknown = [.. unknown, .. await certificateNames.FindGrantedAsync(run.Resource.Live, cancellationToken)];
        var start = new RotationStart(valid, isRequested, unknown) { Replacement = replacement };
        if (valid is null)
            return start;

        // The next certificate of a super user has the same name, and so has one whose name is too long for a suffix.
        if (isRequested && user.Spec.Authentication is { Rotation: null, Type: ListenerAuthenticationType.Mtls })
            return start with { Stored = valid with { Request = request } };
        if (newer is not null)
            return start;
        var successor = await NewerCertificates.FindSuccessorAsync(admin, user, valid, cancellationToken);
        return start with { Kept = valid.Credential, Successor = successor };
    }

    private async Task<Awaited<RotationStep>> PlanAsync(
        UserRun run,
        KafkaUser user,
        RotationStart start,
        KafkaPasswords inKafka,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        var (stored, check) = (start.Stored, start.Check);
        var current = RotationNames.Rename(user, start.Replacement ?? RotationStep.CurrentNameOf(user, stored));
        var existing = check.IsOutdated && (start.IsRequested || check.MayRegenerate) ? null : start.Kept;
        var (desired, wait) = await credentials.ResolveCredentialAsync(
            run,
            current,
            existing,
            access,
            cancellationToken
        );
        if (wait is not null)
            return wait;

        if (start.Replacement is { } name)
        {
            // Only a new name satisfies a pending request.
            var isNewName = name != user.Status?.Credentials?.ActiveUserName;
            var request = isNewName ? run.Rotation : null;
            stored = new RotationState(name, desired, request ?? user.Status?.Rotation);
        }
        else if (stored is null)
        {
            (desired, wait) = await credentials.AdmitAsync(
                run,
                user,
                start.Kept,
                desired,
                check.IsOutdated,
                inKafka,
                access,
                cancellationToken
            );
            if (wait is not null)
                return wait;
        }
        else if (start.Successor is not null)
        {
            // The name of a successor derives from the certificate, so a renewal would hide it from the next attempt.
            desired = stored.Credential;
        }

        return new(RotationStep.Of(user, stored, desired, start.Successor, run.Rotation, time.GetUtcNow()));
    }

    /// <summary>Writes the access of all names, and the current credential.</summary>
    /// <returns>Null, or the reason to wait.</returns>
    private async Task<StepResult.Requeue?> WriteCurrentAsync(
        UserRun run,
        RotationStart start,
        RotationStep step,
        RotationSecretWriter secret,
        KafkaPasswords inKafka,
        CancellationToken cancellationToken
    )
    {
        var (check, isFirst) = (start.Check, start.Stored is null);
        var current = RotationNames.Rename(step.Access.User, step.State.UserName);
        // A provided password replaces another one in Kafka first, because one from the Secret never does.
        var startsInKafka = isFirst && step.Provided is not null && inKafka.Iterations.Count > 0;
        if (startsInKafka)
            await SetAsync();
        // Revoking the newer password removes the evidence that the Secret is outdated.
        if (check.IsOutdated)
            await secret.SaveAsync(step.State, cancellationToken);
        // A revocation otherwise precedes the Secret, which is the only record that the previous credential exists.
        var access = step.Access with { Unlisted = start.Unknown };
        await accessWriter.WriteAsync(run, access, step.IsTransition, cancellationToken);
        // A rotation replaces the password, so it can leave an unverified one alone.
        if (step.NextName is null && check.Wait is not null)
            return check.Wait;
        // An odd count would give an unverified password a revision, and the next attempt would take it for a new one.
        if (check.Wait is null)
            await secret.SaveAsync(step.State, cancellationToken);
        if (isFirst && !startsInKafka)
            await SetAsync();
        if (!isFirst && check.MaySet && await SetAsync())
            run.RecordRewrite(current.UserName);
        return null;

        Task<bool> SetAsync() =>
            credentials.SetPasswordAsync(current, step.State.Credential, inKafka, cancellationToken);
    }

    /// <returns>The state that the Secret has afterward, or the reason to wait.</returns>
    private async Task<Awaited<RotationState>> RotateIfDueAsync(
        UserRun run,
        RotationStep step,
        RotationSecretWriter secret,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        if (step.NextName is null)
            return new(step.State);
        var next = RotationNames.Rename(step.Access.User, step.NextName);
        var (credential, wait) =
            step.State.Credential is UserCredential.WithCertificate
                ? await credentials.ResolveCredentialAsync(run, next, existing: null, access, cancellationToken)
                : await StagePasswordAsync(run, next, step, secret, access, cancellationToken);
        wait ??= await propagation.WaitUntilUsableAsync(next, cancellationToken);
        if (wait is not null)
            return wait;
        await histories.RevokeReplacedAsync(step.Access.User, step.State.Credential, credential, cancellationToken);
        var rotated = step.Complete(credential, time.GetUtcNow());
        await secret.SaveAsync(rotated, cancellationToken);
        return new(rotated);
    }

    /// <summary>
    /// Stores the next password in the Secret and then sets it in Kafka, so that every attempt sets the same one.
    /// </summary>
    private async Task<Awaited<UserCredential>> StagePasswordAsync(
        UserRun run,
        KafkaUser next,
        RotationStep step,
        RotationSecretWriter secret,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        var current = (UserCredential.WithPassword)step.State.Credential;
        var password = step.State.StagedPassword;
        var user = step.Access.User;
        if (step.Provided is not null)
            await histories.RequireUnlistedAsync(user, step.Provided, cancellationToken);
        var check = await verifier.CheckStagedAsync(run, user, next.UserName, password, access, cancellationToken);
        if (!check.MaySet && step.Provided is not null)
            return check.Wait ?? throw KafkaPasswords.Outdated(user);
        if (password is null || !check.MaySet)
        {
            // Kafka reports only whether a name has a password. Once no broker reports one, any password that a broker
            // reports later is the staged one.
            if (password is null && await propagation.WaitUntilNoPasswordAsync(next, cancellationToken) is { } wait)
                return wait;
            run.NewPassword = password = step.Provided ?? Password.Create();
            if (step.Provided is null)
                await histories.AdmitAsync(user, password, replacesUnknown: false, cancellationToken);
            // The Secret gets the revision first, so that the staged password does not make it look outdated.
            var revision = PasswordRevisions.OrDeclared(current.Revision, next.Spec.Authentication);
            current = current with { Revision = PasswordRevisions.Next(revision) };
            var staged = step.State with { Credential = current, StagedPassword = password };
            await secret.SaveAsync(staged, cancellationToken);
        }

        var credential = current with { Password = password };
        await credentials.SetPasswordAsync(next, credential, inKafka: null, cancellationToken);
        return new(credential);
    }
}
