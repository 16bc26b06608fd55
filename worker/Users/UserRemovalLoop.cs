using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Kinds.Users.Rendering;
using GitOpsKafka.Core.Kinds.Users.Rotations;

namespace GitOpsKafka.Worker.Users;

/// <summary>
/// Removes the user of a terminating KafkaUser from Kafka. Its Secret is deleted with the resource, unless
/// <see cref="PostponedRemovals"/> retains it. Thread-safe.
/// </summary>
internal sealed class UserRemovalLoop(
    IKubernetesApi kubernetes,
    UncachedObserver observer,
    UserWriter users,
    UserHistories histories,
    UserOwnership ownership,
    PostponedRemovals postponed,
    PolicyReader policies,
    RecentRejections rejections,
    StatusWriter status,
    TenantGuard tenants,
    IdentityGuard identities,
    ILogger<UserRemovalLoop> logger
) : ServerRemovalLoop(ResourceKinds.Users, kubernetes, observer)
{
    private readonly UncachedObserver _observer = observer;

    protected override async Task RemoveFromClusterAsync(
        KubeObject live,
        ResourceKey cluster,
        CancellationToken cancellationToken
    )
    {
        if (!await policies.MayDeleteAsync(live, cancellationToken))
            return;
        var user = ResourceJson.TryRead<KafkaUser>(live.Json);
        if (ServerPolicy.ForKindOf(cluster).KeepsUndeclared)
        {
            await RevokeAsync(
                live,
                user,
                () => rejections.RunAsync(live, () => users.RemoveDeclaredAsync(user!, cancellationToken)),
                cancellationToken
            );
            return;
        }

        var userName = UserNameOf(live);
        var names = RotationNames
            .Recorded(userName, CredentialsStatus.Read(live))
            .Where(name => name != userName)
            .ToList();
        var isOwned = user is null || await ownership.OwnsAsync(live, user, cancellationToken);
        if (isOwned)
            names.Add(userName);
        else
            logger.UserLeftInKafka(user!.Key, "the resource has neither created nor adopted the user");
        await RevokeAsync(live, isOwned ? user : null, RemoveNamesAsync, cancellationToken);

        async Task RemoveNamesAsync()
        {
            var keepsPassword = PrincipalOf(live) is not null;
            foreach (var name in names)
                await users.RemoveAsync(cluster, name, user, keepsPassword, cancellationToken);
        }
    }

    protected override async Task<bool> MustRemoveAsync(
        KubeObject live,
        ResourceKey cluster,
        CancellationToken cancellationToken
    )
    {
        var reason = await identities.IsHandedOverAsync(live, cancellationToken)
            ? "another resource declares the same name"
            : await tenants.FindReasonToKeepAsync(live, cancellationToken);
        if (reason is null)
            return await base.MustRemoveAsync(live, cluster, cancellationToken);
        logger.UserLeftInKafka(ResourceKinds.ResourceOf(live.Key), reason);
        return false;
    }

    protected override async Task PostponeAsync(
        KubeObject live,
        ResourceKey cluster,
        CancellationToken cancellationToken
    )
    {
        if (
            live.Status.UserName is not { } userName
            || DeletionProtection.IsEnabled(live)
            || ServerPolicy.IsExternal(cluster)
            || await identities.IsHandedOverAsync(live, cancellationToken)
        )
            return;

        // Without the cluster, the grant of a tenant is unknown, but the status shows that the user was its own.
        if (await tenants.GetClusterAsync(cluster, cancellationToken) is { } server)
        {
            var isClusterRemoved = server.IsTerminating || ConfirmedDeletions.IsReleased(live);
            if (!isClusterRemoved || await tenants.FindReasonToKeepAsync(live, cancellationToken) is not null)
                return;
        }

        var names = RotationNames.Recorded(userName, CredentialsStatus.Read(live)).Union([userName]);
        await postponed.RecordAsync(live, cluster, names, PrincipalOf(live) is not null, cancellationToken);
    }

    protected override Task ReportHealthAsync(KubeObject live, Health health, CancellationToken cancellationToken) =>
        status.WriteAsync(live, UserStatus.Of(live, health, status.Now), cancellationToken);

    /// <summary>
    /// Removes the access even if the history cannot be written. The resource and its Secret then stay, so that a later
    /// attempt can record the revocation.
    /// </summary>
    /// <param name="user">Null if there is nothing to record.</param>
    private async Task RevokeAsync(
        KubeObject live,
        KafkaUser? user,
        Func<Task> remove,
        CancellationToken cancellationToken
    )
    {
        try
        {
            if (user is not null)
                await RecordRevocationAsync(live, user, cancellationToken);
        }
        catch (KubernetesApiException failure)
        {
            await remove();
            throw new ServerApiException(
                isRejection: false,
                $"the user has lost its access, but its credentials are not recorded as revoked yet: {failure.Message}",
                failure
            );
        }

        await remove();
    }

    /// <summary>
    /// Lists the credentials that the deletion revokes. A provided password is listed only once another one is provided,
    /// because a recreated resource refers to the same one. The deletion of the cluster revokes nothing, so that it can be
    /// rebuilt.
    /// </summary>
    private async Task RecordRevocationAsync(KubeObject live, KafkaUser user, CancellationToken cancellationToken)
    {
        if (user.Spec.Principal is not null || await _observer.IsBeingDeletedAsync(user.ClusterKey, cancellationToken))
            return;
        var key = live.Status.Secret is { } name ? UserSecrets.KeyOf(user, name) : UserSecrets.KeyOf(user);
        var secret = await Kubernetes.GetAsync(key, cancellationToken);
        secret = secret is not null && UserSecrets.IsOwnedBy(user, secret) ? secret : null;
        if (await HasHadCertificateAsync(live, user, secret, cancellationToken))
            await histories.RevokeNamesAsync(
                user,
                RotationNames.Managed(user, user.Status?.Credentials),
                cancellationToken
            );

        var stored = UserCredential.Read(secret, ListenerAuthenticationType.ScramSha512) as UserCredential.WithPassword;
        var authentication = user.Spec.Authentication;
        if (
            stored is null
            && live.Status.PasswordRevision is null
            && authentication?.Type != ListenerAuthenticationType.ScramSha512
        )
            return;
        var last = PasswordRevisions.Newest(stored?.Revision ?? 0, live.Status.PasswordRevision ?? 0);
        var password = stored?.Password ?? await FindProvidedAsync(user, cancellationToken);
        await histories.UpdateAsync(user, Revoke, cancellationToken);

        // A foreground deletion removes the Secret first, and a Secret that exists may be an old one.
        UserHistory Revoke(UserHistory history)
        {
            var next = history.WithoutGenerated().AfterRevision(last);
            if (password is null)
                return next;
            return authentication?.Password is null ? next.WithPassword(password) : next.WithLastProvided(password);
        }
    }

    private async Task<bool> HasHadCertificateAsync(
        KubeObject live,
        KafkaUser user,
        KubeObject? secret,
        CancellationToken cancellationToken
    ) =>
        live.WasIssuedCertificate
        || UserCredential.Read(secret, ListenerAuthenticationType.Mtls) is not null
        || (
            !ServerPolicy.IsExternal(user.ClusterKey)
            && (await histories.ReadAsync(user, cancellationToken)).HasFormerCertificate
        );

    private async Task<Password?> FindProvidedAsync(KafkaUser user, CancellationToken cancellationToken)
    {
        if (user.Spec.Authentication?.Password is not { SecretKeyRef: var reference })
            return null;
        var secret = await Kubernetes.GetAsync(UserSecrets.KeyOf(user, reference.Name), cancellationToken);
        return SecretText.Read(secret, reference.Key) is { Length: > 0 } text ? new Password(text) : null;
    }

    /// <summary>
    /// Returns the name under which the user was created in Kafka, regardless of later changes to the spec.
    /// </summary>
    private static string UserNameOf(KubeObject live) => live.Status.UserName ?? DeclaredNameOf(live);

    private static string DeclaredNameOf(KubeObject live) =>
        PrincipalOf(live) is { } principal
            ? KafkaPrincipal.NameOf(principal)
            : live.At("spec", "userName")?.GetString() ?? live.Key.Name;

    private static string? PrincipalOf(KubeObject live) => live.At("spec", "principal")?.GetString();
}
