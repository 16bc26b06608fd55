using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Credentials;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Kinds.Users.Rendering;
using GitOpsKafka.Platform.Kinds.Users.Rotations;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Users.Rotations;

/// <summary>
/// Reconciles the users that have graceful rotation (decision 0021). A new credential reaches the Secret only after
/// every broker accepts it, and the previous one is revoked only after its grace period. Every step starts from the
/// state in the Secret, so another worker can continue after a crash at any point. Thread-safe.
/// </summary>
internal sealed class GracefulRotator(
    IKubernetesApi kubernetes,
    IKafkaAdminProvider kafka,
    CredentialReconciler credentials,
    PasswordVerifier verifier,
    RotationAccessWriter accessWriter,
    BrokerPropagation propagation,
    TimeProvider time
)
{
    /// <summary>Reconciles the Secret of a user, and its passwords, ACLs and quotas in Kafka.</summary>
    /// <returns>The credential, which is null if the user no longer has one, or the reason to wait.</returns>
    public async Task<Awaited<CredentialInfo?>> ReconcileAsync(
        ChangeRun run,
        ClientAccess access,
        KafkaPasswords inKafka,
        CancellationToken cancellationToken
    )
    {
        var live = run.Resource.Live!;
        var user = ResourceJson.Read<KafkaUser>(live.Json);
        if (await accessWriter.CheckOwnershipAsync(user, cancellationToken) is { } notOwned)
            return notOwned;
        if (user.Spec.Authentication is not { } authentication)
        {
            var ownNameOnly = new RotationAccess(user, RotationNames.Granted(user, user.UserName), []);
            await accessWriter.WriteAsync(run, ownNameOnly, isTransition: false, cancellationToken);
            return new(Value: null);
        }

        var liveSecret = await kubernetes.GetAsync(UserSecrets.KeyOf(user), cancellationToken);
        CredentialReconciler.EnsureOwned(user, liveSecret);
        var stored = RotationSecrets.Read(
            user,
            await credentials.FindCurrentSecretAsync(user, liveSecret, cancellationToken)
        );
        var previous = stored?.Credential;
        var admin = kafka.For(user.ClusterKey);
        var isRequested = live.Annotation(MetadataKeys.Rotate) is { } request && request != stored?.Request;
        var unknown = await new UnknownCertificates().FindAsync(admin, user, stored, cancellationToken);
        if (!isRequested)
            UnknownCertificates.EnsureNone(user, unknown);
        stored = await NewerCertificates.WithoutRevokedAsync(admin, stored, cancellationToken);
        var newer = await NewerCertificates.FindNameAsync(admin, user, stored, cancellationToken);
        var successor = newer is null
            ? await NewerCertificates.FindSuccessorAsync(admin, user, stored, cancellationToken)
            : null;
        if (newer is not null)
        {
            // The Secret gets a new certificate for that name, so the clients with the lost one keep working.
            stored = stored! with { UserName = newer, Previous = null };
            previous = null;
        }

        var check = inKafka.AreNewerThan(user, stored)
            ? PasswordCheck.Outdated
            : await verifier.CheckAsync(user, stored, inKafka, access, cancellationToken);
        var isOutdated = check.IsOutdated;
        // An outdated password gets no grace period, so the user starts again as if its Secret were lost.
        if (isOutdated)
            stored = null;
        var current = RotationNames.Rename(user, RotationStep.CurrentNameOf(user, stored));
        var (resolved, wait) = await credentials.ResolveCredentialAsync(
            current,
            isOutdated && isRequested ? null : previous,
            access,
            cancellationToken
        );
        if (wait is not null)
            return wait;

        // The name of a successor derives from the certificate, so a renewal would hide it from the next attempt.
        var desired = successor is null
            ? inKafka.AssignRevision(user, previous, resolved, isOutdated, time.GetUtcNow())
            : previous!;
        var step = RotationStep.Of(user, stored, desired, successor, time.GetUtcNow());
        var secret = new RotationSecretWriter(kubernetes, user, live.Uid, access, liveSecret);
        // Revoking the newer password removes the evidence that the Secret is outdated.
        if (isOutdated)
            await secret.SaveAsync(step.State, cancellationToken);
        // A revocation otherwise precedes the Secret, which is the only record that the previous credential exists.
        await accessWriter.WriteAsync(
            run,
            step.Access with
            {
                Unlisted = unknown,
            },
            step.IsTransition,
            cancellationToken
        );
        // A rotation replaces the password, so it can leave an unverified one alone.
        if (step.NextName is null && check.Wait is { } unverified)
            return unverified;
        // An odd count would give an unverified password a revision, and the next attempt would take it for a new one.
        if (check.Wait is null)
            await secret.SaveAsync(step.State, cancellationToken);
        var isSet =
            (stored is null || check.MaySet)
            && await credentials.SetPasswordAsync(current, step.State.Credential, inKafka, cancellationToken);
        if (isSet && stored is not null)
            PasswordRewrites.Record(run, current);
        if (isSet && step.State.Credential is UserCredential.WithPassword { IsEdited: true } edited)
        {
            step = step with { State = step.State with { Credential = edited.AsApplied() } };
            await secret.SaveAsync(step.State, cancellationToken);
        }

        var (state, pending) = await RotateIfDueAsync(step, secret, access, cancellationToken);
        if (pending is not null)
            return pending;
        if (step.NextName is not null || stored is null || newer is not null)
            run.CompletedSteps.Add(new UserEffect.GiveCredential(state.UserName, authentication.Type).Describe());
        return new(secret.Describe(state, time.GetUtcNow()));
    }

    /// <summary>
    /// Updates the Secret to match the cluster, renews a certificate that is due, and reports the end of a grace
    /// period. It does not write to Kafka: the reconciler requests the revocation when it sees the status.
    /// </summary>
    /// <returns>Null if the Secret is missing, belongs to another owner or has no credential.</returns>
    public async Task<CredentialInfo?> RefreshAsync(
        KubeObject live,
        ClientAccess access,
        UnknownCertificates unknown,
        CancellationToken cancellationToken
    )
    {
        var user = ResourceJson.Read<KafkaUser>(live.Json);
        if (
            await kubernetes.GetAsync(UserSecrets.KeyOf(user), cancellationToken) is not { } liveSecret
            || !UserSecrets.IsOwnedBy(user, liveSecret)
            || RotationSecrets.Read(user, liveSecret) is not { } state
        )
            return null;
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

    /// <returns>The state that the Secret has afterward, or the reason to wait.</returns>
    private async Task<Awaited<RotationState>> RotateIfDueAsync(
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
                ? await credentials.ResolveCredentialAsync(next, existing: null, access, cancellationToken)
                : await StagePasswordAsync(next, step, secret, access, cancellationToken);
        wait ??= await propagation.WaitUntilUsableAsync(next, cancellationToken);
        if (wait is not null)
            return wait;
        var rotated = step.Complete(credential, time.GetUtcNow());
        await secret.SaveAsync(rotated, cancellationToken);
        return new(rotated);
    }

    /// <summary>
    /// Stores the next password in the Secret and then sets it in Kafka, so that every attempt sets the same one.
    /// </summary>
    private async Task<Awaited<UserCredential>> StagePasswordAsync(
        KafkaUser next,
        RotationStep step,
        RotationSecretWriter secret,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        var current = (UserCredential.WithPassword)step.State.Credential;
        var password = step.State.StagedPassword;
        var check = await verifier.CheckStagedAsync(next, step.State, access, cancellationToken);
        if (!check.MaySet && step.Provided is not null)
            return check.Wait ?? throw KafkaPasswords.Outdated(step.Access.User);
        if (password is null || !check.MaySet)
        {
            // Kafka reports only whether a name has a password. Once no broker reports one, any password that a broker
            // reports later is the staged one.
            if (password is null && await propagation.WaitUntilNoPasswordAsync(next, cancellationToken) is { } wait)
                return wait;
            password = step.Provided ?? Password.Create();
            // The Secret gets the revision first, so that the staged password does not make it look outdated.
            var revision = PasswordRevisions.OrDeclared(current.Revision, next.Spec.Authentication);
            current = current with { Revision = PasswordRevisions.Next(revision), ChangedAt = time.GetUtcNow() };
            var staged = step.State with { Credential = current, StagedPassword = password };
            await secret.SaveAsync(staged, cancellationToken);
        }

        var credential = current with { Password = password, IsEditApplied = false };
        await credentials.SetPasswordAsync(next, credential, inKafka: null, cancellationToken);
        return new(credential);
    }
}
