using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Core.Balancing;

/// <summary>
/// Plans the moves that give each partition of a topic the desired replication factor. Retained replicas stay on their
/// brokers, so no data is copied unnecessarily. Balancing the brokers is left to <see cref="Balancer"/>. Pure.
/// </summary>
public static class ReplicationFactorPlanner
{
    /// <param name="factor">The desired number of replicas per partition, 1 or more.</param>
    /// <param name="leaving">The brokers that receive no replicas and lose theirs first.</param>
    /// <returns>A plan that has no moves unless all replicas can be placed.</returns>
    public static MovePlan Plan(Placement placement, string topic, int factor, ImmutableSortedSet<int> leaving)
    {
        var draft = new ReplicaDraft(placement, topic, leaving);
        var mismatched = placement
            .Partitions.Where(partition => partition.Topic == topic && partition.Replicas.Length != factor)
            .ToList();
        if (mismatched.Count > 0 && factor > draft.EligibleBrokerCount)
            return Blocked(
                topic,
                $"replication factor {factor} exceeds the "
                    + $"{Rules.Print.Count(draft.EligibleBrokerCount, "broker")} available"
            );
        var moves = new List<PartitionMove>();
        // Place large partitions first, because they are the hardest to fit.
        foreach (
            var partition in mismatched
                .OrderByDescending(partition => partition.Bytes)
                .ThenBy(partition => partition.Id)
        )
        {
            if (ChooseReplicas(draft, partition, factor) is not { } replicas)
                return Blocked(
                    topic,
                    $"no eligible broker has {ByteSize.Format(partition.Bytes ?? 0)} of free disk space for "
                        + $"partition {partition.Id}"
                );
            var copies = Math.Max(0, factor - partition.Replicas.Length);
            moves.Add(
                new PartitionMove(
                    topic,
                    partition.Id,
                    partition.Replicas,
                    replicas,
                    copies * (partition.Bytes ?? 0),
                    $"the desired replication factor is {factor}"
                )
            );
        }

        return new MovePlan([.. moves.OrderBy(move => move.Partition)], []);
    }

    /// <returns>Null if no broker has enough disk space.</returns>
    private static ImmutableArray<int>? ChooseReplicas(ReplicaDraft draft, PlacedPartition partition, int factor)
    {
        var replicas = partition.Replicas;
        while (replicas.Length > factor)
            replicas = replicas.Remove(draft.DropReplica(partition, replicas));
        while (replicas.Length < factor)
        {
            if (draft.PlaceReplica(partition, replicas) is not { } broker)
                return null;
            replicas = replicas.Add(broker);
        }

        return replicas;
    }

    private static MovePlan Blocked(string topic, string reason) => new([], [new BlockedTopic(topic, reason)]);
}
