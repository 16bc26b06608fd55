using GitOpsKafka.Clients.Kafka.Moving;
using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Worker.Clusters.Scaling;

namespace GitOpsKafka.Worker.Clusters.Healing;

/// <summary>
/// Throttles a replaced broker as a follower. A throttle of the leaders would also slow down any other broker that falls
/// behind. <see cref="ThrottleLoop"/> removes it after the broker has caught up. Thread-safe.
/// </summary>
internal sealed class ReplacementThrottle(IKafkaAdminProvider kafka)
{
    /// <summary>Returns the brokers that have a throttled replica which is not in sync.</summary>
    public static async Task<HashSet<int>> FindCatchingUpAsync(
        IKafkaAdmin admin,
        KafkaPlacementView view,
        CancellationToken cancellationToken
    ) =>
        [
            .. (await admin.DescribeTopicsAsync(MoveThrottle.TopicsOf(view), cancellationToken)).Values.SelectMany(
                MoveThrottle.FindCatchingUp
            ),
        ];

    /// <summary>Lists the replicas of a node as throttled, once in each run, if the cluster has a limit.</summary>
    /// <returns>What the replacement must wait for, or null.</returns>
    public async Task<string?> SetAsync(ClusterRun run, int node, CancellationToken cancellationToken)
    {
        if (MoveThrottle.ReplacementLimit(run.Cluster.Spec.Rebalance) is null || run.ThrottledNode == node)
            return null;
        try
        {
            await ListReplicasAsync(kafka.For(run.Cluster.Key), node, cancellationToken);
            run.ThrottledNode = node;
            return null;
        }
        catch (ServerApiException failure)
        {
            return $"Kafka to accept the throttle of spec.rebalance.replacementBytesPerSecond ({failure.Message})";
        }
    }

    private static async Task ListReplicasAsync(IKafkaAdmin admin, int node, CancellationToken cancellationToken)
    {
        var view = await admin.DescribePlacementAsync(cancellationToken);
        var replicas = view
            .Partitions.Where(placement => placement.Replicas.Contains(node))
            .ToLookup(placement => placement.Partition.Topic, placement => $"{placement.Partition.Number}:{node}");
        if (replicas.Count == 0)
            return;

        // Only a rate on a broker shows that topics have throttled replicas.
        var throttle = new ReplicaThrottle(admin);
        if (!await throttle.IsSetAsync(cancellationToken))
            await throttle.SetRatesAsync(long.MaxValue, _ => true, cancellationToken);
        foreach (
            var topic in (
                await admin.DescribeTopicsAsync([.. replicas.Select(group => group.Key)], cancellationToken)
            ).Values
        )
        {
            var listed = topic.Config.GetValueOrDefault(MoveThrottle.FollowerReplicas)?.Split(',') ?? [];
            if (listed.Contains("*") || !replicas[topic.Name].Except(listed).Any())
                continue;
            var change = new Dictionary<string, string?>
            {
                [MoveThrottle.FollowerReplicas] = string.Join(',', listed.Union(replicas[topic.Name])),
            };
            await admin.AlterTopicConfigAsync(topic.Name, change, cancellationToken);
        }
    }
}
