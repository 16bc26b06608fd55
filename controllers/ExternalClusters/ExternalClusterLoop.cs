using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Clusters.Health;
using GitOpsKafka.Platform.Kinds.ExternalClusters;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Controllers.ExternalClusters;

/// <summary>
/// Checks each external cluster that this worker owns, at the interval of the health checks and after its spec changes.
/// The checks run independently, so a cluster that does not respond delays no other.
/// </summary>
internal sealed class ExternalClusterLoop(
    WatchCaches caches,
    WorkerAssignment assignment,
    ExternalClusterChecker checker,
    IOptions<HealthOptions> options,
    TimeProvider time
) : ILoop
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    /// <summary>Kafka logs every denied request, so permissions are checked less often than the connection.</summary>
    private static readonly TimeSpan AccessInterval = TimeSpan.FromMinutes(1);

    /// <summary>The last check of each cluster, by UID.</summary>
    private readonly Dictionary<string, Check> _checks = new(StringComparer.Ordinal);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        var cache = caches.Of(ResourceKinds.ExternalClusters);
        while (!cancellationToken.IsCancellationRequested)
        {
            var version = cache.Version;
            var clusters = cache.Snapshot.Values.Where(IsChecked).OrderBy(live => live.Key).ToList();
            await CollectAsync(clusters);
            foreach (var live in clusters)
                StartIfDue(live, cancellationToken);

            if (cache.Snapshot.IsEmpty)
                await cache.WaitForChangeAsync(version, cancellationToken);
            else
                await Task.Delay(PollInterval, time, cancellationToken);
        }
    }

    private bool IsChecked(KubeObject live) =>
        !live.IsTerminating
        && assignment.Owns(ResourceKinds.ResourceOf(live.Key))
        && ResourceJson.TryRead<ExternalKafkaCluster>(live.Json) is not null;

    /// <summary>Throws the unexpected failure of a finished check, and drops the clusters that are gone.</summary>
    private async Task CollectAsync(List<KubeObject> clusters)
    {
        foreach (var (uid, check) in _checks.Where(entry => entry.Value.Completion.IsCompleted).ToList())
        {
            if (!check.Completion.IsCompletedSuccessfully || !clusters.Exists(live => live.Uid == uid))
                _checks.Remove(uid);

            // A check is canceled only when an earlier run of this loop stops.
            if (!check.Completion.IsCanceled)
                await check.Completion;
        }
    }

    private void StartIfDue(KubeObject live, CancellationToken cancellationToken)
    {
        var last = _checks.GetValueOrDefault(live.Uid);
        if (last is { Completion.IsCompleted: false })
            return;

        // The resource version changes if a write of the status lost against another write.
        var isReported = live.At("status", "observedGeneration")?.GetInt64() == live.Generation;
        var isNew = last is null || (!isReported && last.ResourceVersion != live.ResourceVersion);
        if (!isNew && time.GetElapsedTime(last!.StartedAt) < options.Value.Interval)
            return;

        var now = time.GetTimestamp();
        var checksAccess =
            last is null
            || !isReported
            || !live.IsConditionTrue("Ready")
            || time.GetElapsedTime(last.AccessCheckedAt) >= AccessInterval;
        _checks[live.Uid] = new Check(
            checker.CheckAsync(live, checksAccess, cancellationToken),
            live.ResourceVersion,
            now,
            checksAccess ? now : last!.AccessCheckedAt
        );
    }

    private sealed record Check(Task Completion, string ResourceVersion, long StartedAt, long AccessCheckedAt);
}
