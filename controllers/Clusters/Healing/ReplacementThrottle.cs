using GitOpsKafka.Adapters.Kafka.Moving;
using GitOpsKafka.Controllers.Clusters.Scaling;
using GitOpsKafka.Platform.Balancing;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Controllers.Clusters.Healing;

/// <summary>
/// Throttles the replicas of a broker before it starts empty. <see cref="ThrottleLoop"/> removes the throttle after they
/// have caught up. Thread-safe.
/// </summary>
internal sealed class ReplacementThrottle(IKafkaAdminProvider kafka)
{
    /// <summary>Sets the throttle once in each run, if the cluster has a limit.</summary>
    /// <returns>What the replacement must wait for, or null.</returns>
    public async Task<string?> SetAsync(ClusterRun run, int node, CancellationToken cancellationToken)
    {
        if (MoveThrottle.ReplacementLimit(run.Cluster.Spec.Rebalance) is not { } limit || run.ThrottledNode == node)
            return null;
        var admin = kafka.For(run.Cluster.Key);
        try
        {
            var view = await admin.DescribePlacementAsync(cancellationToken);
            var copies = MoveThrottle.ToReassignments(node, view).ToList();
            if (copies.Count > 0)
            {
                var topics = copies.Select(copy => copy.Partition.Topic).Distinct(StringComparer.Ordinal);
                await new ReplicaThrottle(admin).SetAsync(
                    limit,
                    [.. topics],
                    [.. copies, .. view.Reassignments],
                    cancellationToken
                );
                run.RecordOnce($"throttle the replication to broker {node}");
            }
        }
        catch (ServerApiException failure)
        {
            return $"Kafka to accept the throttle of spec.rebalance.replacementBytesPerSecond ({failure.Message})";
        }

        run.ThrottledNode = node;
        return null;
    }
}
