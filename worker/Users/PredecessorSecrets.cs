using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Kinds.Users.Rendering;

namespace GitOpsKafka.Worker.Users;

/// <summary>
/// Finds the credential that a renamed or moved KafkaUser inherits, so that its clients keep their access. Thread-safe.
/// </summary>
internal sealed class PredecessorSecrets(IKubernetesApi kubernetes, IdentityGuard identities, UserHistories histories)
{
    /// <summary>Returns the Secret of another resource for the same user, or null if there is none.</summary>
    public async Task<KubeObject?> FindSecretAsync(KafkaUser user, CancellationToken cancellationToken)
    {
        foreach (
            var other in UserHandover.FindPredecessors(user, await identities.ObserveAsync(user, cancellationToken))
        )
        {
            if (
                await kubernetes.GetAsync(UserSecrets.KeyOf(other), cancellationToken) is { } secret
                && UserSecrets.IsOwnedBy(other, secret)
            )
                return secret;
        }

        return null;
    }

    /// <summary>
    /// Prepares for another manifest after a rename of the Secret was interrupted. Only the live spec has the new name.
    /// </summary>
    /// <returns>The name that the status must have from now on; null if it stays.</returns>
    public async Task<string?> CompleteRenameAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var (live, next) = (run.Resource.Live, (KafkaUser)run.Desired.Value);
        if (
            live?.Status.Secret is not { } former
            || ResourceJson.TryRead<KafkaUser>(live.Json) is not { Spec.Authentication: not null } user
        )
            return null;
        var key = UserSecrets.KeyOf(user);
        if (
            key.Name == former
            || !UserSecrets.IsUnused(next, key.Name)
            || await kubernetes.GetAsync(key, cancellationToken) is not { } secret
            || !UserSecrets.IsOwnedBy(user, secret)
        )
            return null;

        // An earlier release may have left a Secret with the new name, and its credential is outdated.
        var previous = await kubernetes.GetAsync(UserSecrets.KeyOf(user, former), cancellationToken);
        var isOutdated = previous is not null && CredentialReconciler.IsWrittenAfter(previous, secret);
        var unused = isOutdated ? key.Name : former;
        if (
            UserSecrets.IsUnused(next, unused)
            && unused != user.Spec.Authentication.Password?.SecretKeyRef.Name
            && await DeleteFormerAsync(user, unused, cancellationToken)
        )
            run.RecordOnce(new UserEffect.DeleteSecret(user.UserName, unused));
        return isOutdated ? null : key.Name;
    }

    /// <summary>Deletes a Secret that a user had before, unless another resource has taken it over.</summary>
    /// <returns>Whether it was deleted.</returns>
    public async Task<bool> DeleteFormerAsync(KafkaUser user, string name, CancellationToken cancellationToken)
    {
        if (
            await kubernetes.GetAsync(UserSecrets.KeyOf(user, name), cancellationToken) is not { } secret
            || !UserSecrets.IsOwnedBy(user, secret)
            || await MayShareAsync(user, secret, cancellationToken)
        )
            return false;

        // The Secret is the last evidence of a revoked password. A revert may provide the same one again.
        if (
            user.Spec.Authentication is null
            && UserCredential.Read(secret, ListenerAuthenticationType.ScramSha512) is UserCredential.WithPassword old
        )
            await histories.UpdateAsync(
                user,
                history => history.WithoutGenerated().AfterRevision(old.Revision).WithLastProvided(old.Password),
                cancellationToken
            );
        return await kubernetes.DeleteAsync(secret.Key, secret.Uid, cancellationToken);
    }

    /// <summary>Returns whether the Secret belongs to another resource for the same user.</summary>
    public async Task<bool> MayShareAsync(KafkaUser user, KubeObject? secret, CancellationToken cancellationToken)
    {
        foreach (var owner in UserSecrets.OwnersOf(secret).Where(owner => owner.Name != user.Metadata.Name))
        {
            // The owner may be too new for the cache.
            var key = new ObjectKey(ResourceKinds.Users, user.Metadata.Namespace, owner.Name);
            if (
                await kubernetes.GetAsync(key, cancellationToken) is { } live
                && ResourceJson.TryRead<KafkaUser>(live.Json) is { } other
                && UserHandover.IsSameUser(user, other, await identities.ObserveAsync(user, cancellationToken))
            )
                return true;
        }

        return false;
    }
}
