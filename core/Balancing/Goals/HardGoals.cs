using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Core.Balancing.Goals;

/// <summary>
/// The goals that must be met at any cost: drained brokers hold no replicas, partitions span racks, and no disk exceeds
/// its capacity.
/// </summary>
internal static class HardGoals
{
    /// <summary>
    /// Returns the topics that have more replicas than there are remaining brokers. No move can fix these topics.
    /// </summary>
    public static IEnumerable<BlockedTopic> CheckReplicationFactors(MoveDraft draft) =>
        from partition in Enumerable.Range(0, draft.Index.Partitions.Length)
        let originalBrokers = draft.Index.OriginalReplicas[partition]
        let replicas = originalBrokers.Count(draft.Index.CountsTowardShares)
        where
            replicas > draft.Index.EligibleBrokers.Length
            && originalBrokers.Any(broker => draft.Index.IsDrained[broker])
        select new BlockedTopic(
            draft.Index.Partitions[partition].Topic,
            $"replication factor {originalBrokers.Length} exceeds the "
                + $"{Rules.Print.Count(draft.Index.EligibleBrokers.Length, "broker")} that "
                + $"{(draft.Index.EligibleBrokers.Length == 1 ? "remains" : "remain")}"
        );

    /// <summary>
    /// Moves every replica off the drained brokers. Large replicas go first, because they are the hardest to fit and to
    /// balance.
    /// </summary>
    public static IEnumerable<BlockedTopic> Drain(MoveDraft draft)
    {
        foreach (
            var partition in LargestFirst(draft, partition =>
                draft.Index.OriginalReplicas[partition].Any(broker => draft.Index.IsDrained[broker])
            )
        )
        {
            foreach (var from in draft.Index.OriginalReplicas[partition].Where(broker => draft.Index.IsDrained[broker]))
            {
                if (
                    FindTargetBroker(
                        draft,
                        partition,
                        from,
                        minRackGain: Math.Min(
                            0,
                            draft.Index.EligibleBrokers.Max(to => RackGain(draft, partition, from, to))
                        )
                    ) is
                    { } to
                )
                    draft.Move(partition, from, to, MoveReasons.Drained(draft, from));
                else
                    yield return BlockedByDiskSpace(
                        draft,
                        partition,
                        $"broker {draft.Index.BrokerIds[from]} cannot be drained: "
                    );
            }
        }
    }

    /// <summary>
    /// Spreads each partition over as many racks as the number of racks and its replication factor allow.
    /// </summary>
    public static IEnumerable<BlockedTopic> SpreadOverRacks(MoveDraft draft)
    {
        foreach (
            var partition in LargestFirst(draft, partition =>
                draft.Current.RackCount(partition)
                < Math.Min(draft.Index.EligibleRackCount, draft.Index.OriginalReplicas[partition].Length)
            )
        )
        {
            while (FindSourceBroker(draft, partition) is { } from)
            {
                if (FindTargetBroker(draft, partition, from, minRackGain: 1) is not { } to)
                {
                    yield return BlockedByDiskSpace(draft, partition, "the topic cannot be spread over more racks: ");
                    break;
                }

                draft.Move(partition, from, to, MoveReasons.NewRack(draft, to));
            }
        }
    }

    /// <summary>
    /// Moves replicas off each disk that exceeds its capacity until the disk is within the limit. Each step moves the
    /// smallest replica that is large enough, or else the largest replica.
    /// </summary>
    public static IEnumerable<BlockedTopic> RelieveFullDisks(MoveDraft draft)
    {
        foreach (var from in draft.Index.EligibleBrokers.Where(broker => draft.Index.Capacity[broker] is not null))
        {
            while (
                draft.Current.Bytes[from] - draft.Index.Capacity[from]!.Value is > 0 and var excess
                && draft.Current.Bytes[from] > 0
            )
            {
                var candidates = draft
                    .Current.PartitionsOn(from)
                    .Where(partition => draft.Index.Bytes[partition] > 0)
                    .OrderBy(partition =>
                        draft.Index.Bytes[partition] >= excess
                            ? draft.Index.Bytes[partition] - excess
                            : long.MaxValue - draft.Index.Bytes[partition]
                    )
                    .ThenBy(partition => partition)
                    .ToList();
                var found = candidates
                    .Select(partition =>
                        (Partition: partition, To: FindTargetBroker(draft, partition, from, minRackGain: 0))
                    )
                    .FirstOrDefault(move => move.To is not null);
                if (found.To is not { } to)
                {
                    yield return new BlockedTopic(
                        draft.Index.Partitions[candidates[0]].Topic,
                        $"{MoveReasons.OverCapacity(draft, from)}, and no other broker has enough free disk space"
                    );
                    break;
                }

                draft.Move(found.Partition, from, to, MoveReasons.OverCapacity(draft, from));
            }
        }
    }

    private static List<int> LargestFirst(MoveDraft draft, Func<int, bool> predicate) =>
        [
            .. Enumerable
                .Range(0, draft.Index.Partitions.Length)
                .Where(predicate)
                .OrderByDescending(partition => draft.Index.Bytes[partition])
                .ThenBy(partition => partition),
        ];

    /// <summary>
    /// Returns the most loaded broker whose replica shares a rack with another replica and could move to an unused
    /// rack.
    /// </summary>
    private static int? FindSourceBroker(MoveDraft draft, int partition)
    {
        int? found = null;
        foreach (var from in draft.Current.Replicas(partition))
        {
            if (
                draft.Index.IsEligible[from]
                && draft.Index.EligibleBrokers.Any(to => RackGain(draft, partition, from, to) > 0)
                && (found is not { } other || draft.ReplicaSurplus(from) > draft.ReplicaSurplus(other))
            )
                found = from;
        }

        return found;
    }

    private static int RackGain(MoveDraft draft, int partition, int from, int to) =>
        draft.Current.HasReplica(partition, to) ? int.MinValue : draft.Current.RackGain(partition, from, to);

    /// <summary>Returns the broker that is farthest below its share, among those with enough disk space.</summary>
    private static int? FindTargetBroker(MoveDraft draft, int partition, int from, int minRackGain)
    {
        var topic = draft.Index.Topic[partition];
        (int, double, int, long)? best = null;
        int? found = null;
        foreach (var to in draft.Index.EligibleBrokers)
        {
            var rackGain = RackGain(draft, partition, from, to);
            if (rackGain < minRackGain || !draft.Current.HasDiskSpace(partition, to))
                continue;
            var rank = (
                -rackGain,
                draft.ReplicaSurplus(to),
                draft.Current.TopicReplicas(topic, to),
                draft.Current.Bytes[to]
            );
            if (best is null || rank.CompareTo(best.Value) < 0)
                (best, found) = (rank, to);
        }

        return found;
    }

    private static BlockedTopic BlockedByDiskSpace(MoveDraft draft, int partition, string prefix)
    {
        var placed = draft.Index.Partitions[partition];
        return new BlockedTopic(
            placed.Topic,
            $"{prefix}no eligible broker has {ByteSize.Format(draft.Index.Bytes[partition])} of free disk "
                + $"space for partition {placed.Id}"
        );
    }
}
