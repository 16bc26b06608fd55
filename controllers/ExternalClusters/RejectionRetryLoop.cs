using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.ExternalClusters;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.ExternalClusters;

/// <summary>
/// Marks the topics and users that an external cluster rejected as RetryPending when their
/// <see cref="RejectionBackoff"/> ends. The reconciler then requests their changes again.
/// </summary>
internal sealed class RejectionRetryLoop(
    WatchCaches caches,
    WorkerAssignment assignment,
    StatusWriter status,
    TimeProvider time,
    ILogger<RejectionRetryLoop> logger
) : ILoop
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private readonly LoopStatusWriter _writer = new(status, time, logger);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        var clusters = caches.Of(ResourceKinds.ExternalClusters);
        while (!cancellationToken.IsCancellationRequested)
        {
            var version = clusters.Version;
            if (clusters.Snapshot.IsEmpty)
            {
                await clusters.WaitForChangeAsync(version, cancellationToken);
                continue;
            }

            await RetryAsync(
                ResourceKinds.Topics,
                (live, health) => TopicStatus.Of(live, view: null, health, status.Now),
                cancellationToken
            );
            await RetryAsync(
                ResourceKinds.Users,
                (live, health) => UserStatus.Of(live, health, status.Now),
                cancellationToken
            );
            await Task.Delay(Interval, time, cancellationToken);
        }
    }

    private async Task RetryAsync(
        ResourceType type,
        Func<KubeObject, Health, object> statusOf,
        CancellationToken cancellationToken
    )
    {
        var clusters = caches.Of(ResourceKinds.ExternalClusters).Snapshot;
        foreach (var live in caches.Of(type).Snapshot.Values.Where(live => live.IsConditionTrue("Stalled")))
        {
            if (
                ResourceKinds.ParentOf(live) is { } parent
                && clusters.GetValueOrDefault(ResourceKinds.ObjectOf(parent)) is { } cluster
                && assignment.Owns(ResourceKinds.ResourceOf(live.Key))
                && RejectionBackoff.DueRetry(live, cluster, status.Now) is { } health
            )
                await _writer.TryWriteIfUnchangedAsync(live, statusOf(live, health), cancellationToken);
        }
    }
}
