using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Core.Canary;

/// <summary>Places the replicas of the canary topic, which are too small to matter for the balance. Pure.</summary>
internal static class CanaryPlacement
{
    /// <summary>
    /// Returns the moves that take the topic off the drained brokers. If too few brokers remain, a partition gets fewer
    /// replicas, so the topic never blocks a drain.
    /// </summary>
    public static IEnumerable<PartitionMove> Drain(Placement placement, ImmutableSortedSet<int> drained)
    {
        var remaining = placement.Brokers.RemoveAll(broker => drained.Contains(broker.Id));
        if (remaining.IsEmpty)
            yield break;
        foreach (var partition in placement.Partitions.Where(partition => partition.Topic == CanaryTopic.Name))
        {
            if (partition.Replicas.Where(drained.Contains).ToList() is not [var leaving, ..])
                continue;
            var replicas = Choose(leader: null, partition.Replicas, remaining, partition.Replicas.Length, partition.Id);
            yield return new PartitionMove(
                CanaryTopic.Name,
                partition.Id,
                partition.Replicas,
                replicas,
                (partition.Bytes ?? 0) * replicas.Except(partition.Replicas).Count(),
                MoveReasons.Drained(leaving)
            );
        }
    }

    /// <summary>
    /// Returns the reassignments after which each broker is the preferred leader of a partition, and each partition has
    /// the replication factor. Partitions that already fit stay as they are.
    /// </summary>
    public static ImmutableArray<PartitionPlacement> Repair(
        ImmutableArray<PartitionView> partitions,
        ImmutableArray<PlacementBroker> brokers,
        int replicationFactor
    )
    {
        var live = brokers.Select(broker => broker.Id).ToHashSet();
        var uncovered = new Queue<int>(live.Except(partitions.Select(partition => partition.Replicas[0])).Order());
        var covered = new HashSet<int>();
        var placements = ImmutableArray.CreateBuilder<PartitionPlacement>();
        foreach (var partition in partitions)
        {
            int? leader = live.Contains(partition.Replicas[0]) ? partition.Replicas[0] : null;
            var isSpare = leader is null || !covered.Add(leader.Value);
            if (isSpare && uncovered.Count > 0)
                leader = uncovered.Dequeue();
            if (
                leader == partition.Replicas[0]
                && partition.Replicas.Length == Math.Min(replicationFactor, live.Count)
                && partition.Replicas.All(live.Contains)
            )
                continue;
            var replicas = Choose(leader, partition.Replicas, brokers, replicationFactor, partition.Id);
            placements.Add(new PartitionPlacement(new PartitionId(CanaryTopic.Name, partition.Id), replicas));
        }

        return placements.ToImmutable();
    }

    /// <summary>
    /// Chooses the replicas of a partition. It prefers brokers in unused racks, and then the current replicas. The
    /// number of the partition rotates the other brokers, which spreads the new replicas.
    /// </summary>
    /// <param name="leader">The preferred leader, or null to keep the first current replica that remains.</param>
    private static ImmutableArray<int> Choose(
        int? leader,
        ImmutableArray<int> current,
        ImmutableArray<PlacementBroker> brokers,
        int count,
        int partition
    )
    {
        var sorted = brokers.OrderBy(broker => broker.Id).ToList();
        var start = partition % sorted.Count;
        var candidates = sorted
            .Skip(start)
            .Concat(sorted.Take(start))
            .OrderBy(broker => broker.Id != leader)
            .ThenBy(broker => current.Contains(broker.Id) ? current.IndexOf(broker.Id) : int.MaxValue)
            .ToList();
        var firstOfEachRack = candidates.DistinctBy(broker => broker.Rack, StringComparer.Ordinal);
        return [.. firstOfEachRack.Union(candidates).Take(count).Select(broker => broker.Id)];
    }
}
