using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Clusters.Certificates;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Controllers.Users;

/// <summary>
/// Keeps user Secrets up to date with the addresses and CAs of their clusters, and renews expiring certificates. Each
/// worker checks a Secret once, and again only when one of its inputs has changed. Users with a change in progress are
/// left to that change.
/// </summary>
internal sealed class UserSecretLoop(
    WatchCaches caches,
    WorkerAssignment assignment,
    UncachedObserver observer,
    ClientAccessReader accessReader,
    CredentialReconciler credentials,
    StatusWriter status,
    IOptions<CertificateOptions> options,
    TimeProvider time,
    ILogger<UserSecretLoop> logger
) : ILoop
{
    /// <summary>
    /// For each user UID, the fingerprint of the Secret's inputs and the time at which the Secret must be renewed.
    /// </summary>
    private readonly Dictionary<string, (string Fingerprint, DateTimeOffset Until)> _reconciled = new(
        StringComparer.Ordinal
    );

    private readonly MessageDeduplicator _failures = new(time);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        while (!cancellationToken.IsCancellationRequested)
        {
            await ReconcileAllAsync(cancellationToken);
            await Task.Delay(options.Value.Interval, time, cancellationToken);
        }
    }

    internal async Task ReconcileAllAsync(CancellationToken cancellationToken)
    {
        var clusters = (
            from live in caches.Of(ResourceKinds.Users).Snapshot.Values
            where IsSettled(live)
            let user = ResourceJson.TryRead<KafkaUser>(live.Json)
            where user is not null
            group live by user!.ClusterKey
        ).ToList();
        foreach (
            var removed in _reconciled
                .Keys.Except(clusters.SelectMany(users => users).Select(user => user.Uid), StringComparer.Ordinal)
                .ToList()
        )
            _reconciled.Remove(removed);
        await Loops.ForEachAsync(
            clusters,
            users => TryReconcileAsync(users.Key, () => ReconcileAsync(users, cancellationToken)),
            cancellationToken
        );
    }

    private async Task ReconcileAsync(IGrouping<ResourceKey, KubeObject> users, CancellationToken cancellationToken)
    {
        var access = await accessReader.ReadAsync(users.Key, cancellationToken);
        await Loops.ForEachAsync(
            users,
            user =>
                TryReconcileAsync(ResourceKinds.ResourceOf(user.Key), () =>
                    ReconcileAsync(user, access, cancellationToken)
                ),
            cancellationToken
        );
    }

    private async Task ReconcileAsync(KubeObject user, ClientAccess access, CancellationToken cancellationToken)
    {
        var fingerprint = $"{user.Generation} {access.Fingerprint}";
        if (
            _reconciled.TryGetValue(user.Uid, out var reconciled)
            && reconciled.Fingerprint == fingerprint
            && time.GetUtcNow() < reconciled.Until
        )
            return;
        // The cache may not reflect a change that was just applied. Its Secret would then be treated as lost, and its
        // status would be reverted.
        if (
            await observer.GetLiveAsync(ResourceKinds.ResourceOf(user.Key), cancellationToken) is not { } live
            || live.Uid != user.Uid
            || !IsSettled(live)
        )
            return;
        var credential = await credentials.RefreshAsync(live, access, cancellationToken);
        await status.WriteAsync(
            live,
            UserStatus.Ready(live, live.At("status", "userName")!.Value.GetString()!, credential, status.Now),
            cancellationToken
        );
        if (credential is not null)
            _reconciled[user.Uid] = (fingerprint, credential.RenewAt);
    }

    /// <summary>
    /// Logs a failure and continues. A user or cluster that fails, possibly forever, must not block the renewal of
    /// other certificates.
    /// </summary>
    private async Task TryReconcileAsync(ResourceKey key, Func<Task> reconcile)
    {
        try
        {
            await reconcile();
            _failures.Clear(ResourceKinds.ObjectOf(key));
        }
        catch (Exception failure) when (failure is KubernetesApiException or NotReadyException)
        {
            if (_failures.IsNew(ResourceKinds.ObjectOf(key), failure.Message))
                logger.UserSecretReconcileFailed(failure, key);
        }
    }

    /// <summary>
    /// Returns whether the user has a managed credential, has no change in progress and is owned by this worker.
    /// </summary>
    private bool IsSettled(KubeObject user) =>
        !user.IsTerminating
        && user.At("status", "secret") is not null
        && user.At("spec", "authentication") is not null
        && user.At("status", "observedGeneration")?.GetInt64() == user.Generation
        && user.IsConditionTrue("Ready")
        && assignment.Owns(ResourceKinds.ResourceOf(user.Key));
}
