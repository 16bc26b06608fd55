using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Clusters.Health;
using GitOpsKafka.Controllers.Clusters.Upgrades;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Status;
using GitOpsKafka.Platform.Kinds.Karapace;
using GitOpsKafka.Platform.Kinds.Schemas;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Clusters;

/// <summary>
/// Keeps the status of every KafkaCluster, SchemaRegistry and RestProxy up to date, including during a change. It also
/// updates the status of other resources whose cluster or registry is missing. It reads the caches after each watch
/// event and writes the statuses that differ.
/// </summary>
internal sealed class ClusterStatusLoop(
    WatchCaches caches,
    WorkTracker workTracker,
    WorkerAssignment assignment,
    ClusterIdCache ids,
    MetadataFactsCache metadata,
    HealthResultCache health,
    StatusWriter writer,
    TimeProvider time,
    ILogger<ClusterStatusLoop> logger
) : ILoop
{
    /// <summary>The delay that coalesces a burst of watch events into one pass.</summary>
    private static readonly TimeSpan DebounceDelay = TimeSpan.FromMilliseconds(100);

    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(2);

    private readonly ChangeSignal _changes = new();

    private readonly MessageDeduplicator _unreadable = new(time);

    private readonly MessageDeduplicator _statusFailures = new(time);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        workTracker.Changed += _changes.Raise;
        assignment.Changed += _changes.Raise;
        ids.Changed += _changes.Raise;
        metadata.Changed += _changes.Raise;
        health.Changed += _changes.Raise;
        try
        {
            await caches.WaitForSyncAsync(cancellationToken);
            await Loops.RunAsync(cancellationToken, WatchCachesAsync, WriteAsync);
        }
        finally
        {
            workTracker.Changed -= _changes.Raise;
            assignment.Changed -= _changes.Raise;
            ids.Changed -= _changes.Raise;
            metadata.Changed -= _changes.Raise;
            health.Changed -= _changes.Raise;
        }
    }

    private async Task WatchCachesAsync(CancellationToken cancellationToken)
    {
        _changes.Raise();
        for (var observedVersion = caches.Version; !cancellationToken.IsCancellationRequested; _changes.Raise())
            observedVersion = await caches.WaitForChangeAsync(observedVersion, cancellationToken);
    }

    private async Task WriteAsync(CancellationToken cancellationToken)
    {
        for (var observedVersion = 0L; !cancellationToken.IsCancellationRequested; )
        {
            observedVersion = await _changes.WaitAsync(observedVersion, cancellationToken);
            await Task.Delay(DebounceDelay, time, cancellationToken);
            var isWritten = true;
            await Loops.ForEachAsync(
                PendingWrites(ObservedState.Unknown with { Objects = caches.Observe() }, cancellationToken),
                async write => isWritten &= await write(),
                cancellationToken
            );
            if (isWritten)
                continue;
            await Task.Delay(RetryDelay, time, cancellationToken);
            _changes.Raise();
        }
    }

    /// <summary>
    /// Returns the status writes of one pass. Each returns false if the API server did not accept it.
    /// </summary>
    private IEnumerable<Func<Task<bool>>> PendingWrites(ObservedState observed, CancellationToken cancellationToken)
    {
        foreach (
            var cluster in ReadableClusters.Of(observed).Where(cluster => !cluster.IsTerminating && IsOwned(cluster))
        )
            yield return () => WriteAsync(cluster, StatusOf(cluster, observed), cancellationToken);
        foreach (
            var cluster in observed
                .OfType(ResourceKinds.Clusters)
                .Values.Where(cluster => !ReadableClusters.Contains(cluster))
        )
            yield return () => WriteUnreadableAsync(cluster, cancellationToken);
        foreach (var topic in observed.OfType(ResourceKinds.Topics).Values)
            yield return async () =>
                TopicStatus.WithoutCluster(topic, observed, time.GetUtcNow()) is not { } status
                || await WriteAsync(topic, status, cancellationToken);
        foreach (var user in observed.OfType(ResourceKinds.Users).Values)
            yield return async () =>
                UserStatus.WithoutCluster(user, observed, time.GetUtcNow()) is not { } status
                || await WriteAsync(user, status, cancellationToken);
        foreach (var schema in observed.OfType(ResourceKinds.Schemas).Values)
            yield return async () =>
                SubjectStatus.WithoutRegistry(schema, observed, time.GetUtcNow()) is not { } status
                || await WriteAsync(schema, status, cancellationToken);
        // Serialize the status as its runtime type, because a registry has more status fields than a proxy.
        foreach (var resource in KarapaceStatus.LiveResources(observed).Where(IsOwned))
            yield return async () =>
                KarapaceStatus.Of(
                    resource,
                    observed,
                    workTracker.Get(ResourceKinds.ResourceOf(resource.Key)),
                    time.GetUtcNow()
                )
                    is not { } status
                || await WriteAsync<object>(resource, status, cancellationToken);
    }

    /// <summary>
    /// Reports that a cluster cannot be parsed. This includes a terminating cluster, which is not torn down because its
    /// generated objects are unknown.
    /// </summary>
    private Task<bool> WriteUnreadableAsync(KubeObject cluster, CancellationToken cancellationToken)
    {
        if (_unreadable.IsNew(cluster, $"{cluster.Generation}"))
            logger.ClusterUnreadable(ResourceKinds.ResourceOf(cluster.Key));
        return WriteAsync(cluster, ClusterStatus.ForUnreadable(cluster, time.GetUtcNow()), cancellationToken);
    }

    /// <summary>
    /// Returns whether this worker owns the resource. Only the owner writes its status, because other workers know less
    /// and two writers would overwrite each other forever.
    /// </summary>
    private bool IsOwned(KubeObject cluster)
    {
        var key = ResourceKinds.ResourceOf(cluster.Key);
        if (assignment.Owns(key))
            return true;
        // Discard the local state, which would be outdated if the resource is reassigned to this worker.
        if (workTracker.Get(key) is { } outdated)
            workTracker.Remove(key, outdated);
        metadata.RemoveIfReported(cluster);
        return false;
    }

    private KafkaClusterStatus StatusOf(KubeObject cluster, ObservedState observed) =>
        ClusterStatus.Of(
            cluster,
            observed,
            GetCurrentWork(cluster, observed),
            time.GetUtcNow(),
            ids.Get(cluster.Uid),
            health.Get(cluster.Uid),
            metadata.GetUnreported(cluster)
        );

    /// <summary>
    /// Returns the current work, and clears a retried failure if the cluster became ready after its change timed out.
    /// No further change is requested in that case, so nothing else would clear it.
    /// </summary>
    private Work? GetCurrentWork(KubeObject cluster, ObservedState observed)
    {
        var key = ResourceKinds.ResourceOf(cluster.Key);
        if (workTracker.Get(key) is { IsRetried: true } failed && ClusterStatus.IsDone(cluster, observed))
            workTracker.Remove(key, failed);
        return workTracker.Get(key) ?? UnmanagedClusterWork.Of(cluster, observed);
    }

    /// <returns>
    /// False if the API server did not accept the status. The write is then retried, because the next watch event may
    /// be far off.
    /// </returns>
    private async Task<bool> WriteAsync<T>(KubeObject live, T status, CancellationToken cancellationToken)
    {
        try
        {
            await writer.WriteAsync(live, status, cancellationToken);
            _statusFailures.Clear(live);
            return true;
        }
        catch (KubernetesApiException exception)
        {
            if (_statusFailures.IsNew(live, exception.Message))
                logger.StatusUpdateFailed(exception, live.ToString());
            return false;
        }
    }
}
