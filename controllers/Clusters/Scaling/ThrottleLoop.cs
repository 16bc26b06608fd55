using System.Collections.Immutable;
using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kafka.Moving;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Clusters.Scaling;

/// <summary>
/// Removes replication throttles that outlived their reassignments, for example because the worker was killed or
/// stopped while replicas were moving. It checks the clusters of this worker every five minutes, except those that
/// are scaling.
/// </summary>
internal sealed class ThrottleLoop(
    WatchCaches caches,
    WorkerAssignment assignment,
    IKafkaAdminProvider kafka,
    TimeProvider time,
    ILogger<ThrottleLoop> logger
) : ILoop
{
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(5);

    private ImmutableHashSet<ResourceKey> _idleClusters = [];

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        while (!cancellationToken.IsCancellationRequested)
        {
            await Task.Delay(Interval, time, cancellationToken);
            var clusters = caches
                .Of(ResourceKinds.Clusters)
                .Snapshot.Values.Where(cluster => !cluster.IsTerminating && !IsScaling(cluster))
                .Select(cluster => ResourceKinds.ResourceOf(cluster.Key))
                .Where(assignment.Owns)
                .Order()
                .ToList();
            var results = await Task.WhenAll(
                clusters.Select(cluster => CheckThrottleAsync(cluster, cancellationToken))
            );
            _idleClusters = [.. clusters.Zip(results).Where(result => result.Second).Select(result => result.First)];
        }
    }

    /// <summary>
    /// Returns whether a scaling operation is moving data, in which case that operation removes the throttle. A stalled
    /// operation does not count, such as one with a topic that no longer fits the remaining brokers.
    /// </summary>
    private static bool IsScaling(KubeObject cluster) =>
        cluster.Annotation(MetadataKeys.Scaling) is not null && !cluster.IsConditionTrue("Stalled");

    /// <summary>
    /// Removes the throttle if it was idle in two consecutive checks. One check is not enough, because nothing moves
    /// for a moment between two batches.
    /// </summary>
    /// <returns>Whether a throttle remains set while no reassignment is in progress.</returns>
    private async Task<bool> CheckThrottleAsync(ResourceKey cluster, CancellationToken cancellationToken)
    {
        var admin = kafka.For(cluster);
        var throttle = new ReplicaThrottle(admin);
        try
        {
            if (
                !await throttle.IsSetAsync(cancellationToken)
                || !(await admin.ListReassignmentsAsync(cancellationToken)).IsEmpty
            )
                return false;
            if (!_idleClusters.Contains(cluster))
                return true;
            await throttle.RemoveAsync(
                [
                    .. (await admin.DescribePlacementAsync(cancellationToken))
                        .Partitions.Select(placement => placement.Partition.Topic)
                        .Distinct(StringComparer.Ordinal),
                ],
                cancellationToken
            );
            logger.ThrottleRemoved(cluster);
            return false;
        }
        catch (KafkaAdminException failure)
        {
            logger.ThrottleQueryFailed(failure, cluster);
            return _idleClusters.Contains(cluster);
        }
    }
}
