using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Core.Balancing.Goals;

/// <summary>
/// The goals that swap the leaders of two partitions. Each broker leads as many partitions as before, and no data is
/// copied.
/// </summary>
internal static class LeaderExchange
{
    /// <summary>
    /// The smallest significant rate, in bytes per second. A lower rate is negligible for any broker, so the leaders of
    /// an idle cluster do not move.
    /// </summary>
    public const int MinRate = 1 << 20;

    /// <summary>
    /// The minimum gain of a swap, as a fraction of the tolerance. A swap interrupts the clients of both partitions.
    /// Without this minimum, a broker that is overloaded by a single partition would hand off hundreds of nearly idle
    /// partitions.
    /// </summary>
    private const double MinGainFraction = 0.005;

    /// <summary>Swaps leaders so that no broker leads much more than its share of one topic.</summary>
    /// <returns>Whether any leader changed.</returns>
    public static bool SpreadTopics(MoveDraft draft)
    {
        var changed = false;
        for (var topic = 0; topic < draft.Index.Topics.Length; topic++)
        {
            foreach (var from in draft.Index.EligibleBrokers)
            {
                while (
                    draft.ExceedsTopicShare(draft.Current.TopicLeaders(topic, from), draft.TopicLeaderShare(topic))
                    && TrySpreadTopic(draft, topic, from)
                )
                    changed = true;
            }
        }

        return changed;
    }

    /// <summary>Swaps leaders to bring the traffic of each broker within the tolerance.</summary>
    /// <returns>Whether any leader changed.</returns>
    public static bool BalanceRates(MoveDraft draft)
    {
        if (!draft.NeedsBalancing(LoadMeasure.Rate(draft)))
            return false;
        var share = draft.RateShare;
        var tolerated = Math.Max(MinRate, share * draft.Tolerance.BytesPerSecond);
        var minGain = tolerated * MinGainFraction;
        return BrokerPairs.Improve(draft, Surplus, (from, to) => IsOutsideTarget(from) || IsOutsideTarget(to), TrySwap);

        double Surplus(int broker) => draft.Current.Rate[broker] - share;

        bool IsOutsideTarget(int broker) => Math.Abs(Surplus(broker)) > tolerated / 2;

        bool TrySwap(int from, int to)
        {
            var targetRate = Math.Max(minGain, Math.Min(Surplus(from), -Surplus(to)));
            if (RateExchange.Find(draft, from, to, targetRate, minGain) is not { } swap)
                return false;
            Exchange(draft, swap.Fast, from, swap.Slow, to, MoveReasons.Rate(draft, from, to));
            return true;
        }
    }

    /// <summary>
    /// Returns the partitions that <paramref name="leader"/> leads and that have a replica on
    /// <paramref name="follower"/>.
    /// </summary>
    public static IEnumerable<int> TransferablePartitions(MoveDraft draft, int leader, int follower) =>
        draft
            .Current.PartitionsOn(leader)
            .Where(partition =>
                draft.Current.Replicas(partition)[0] == leader && draft.Current.HasReplica(partition, follower)
            );

    /// <summary>
    /// Returns whether one more leader of the partition's topic would exceed the broker's tolerated share.
    /// </summary>
    public static bool WouldExceedTopicShare(MoveDraft draft, int partition, int broker) =>
        draft.Index.Topic[partition] is var topic
        && draft.ExceedsTopicShare(draft.Current.TopicLeaders(topic, broker) + 1, draft.TopicLeaderShare(topic));

    private static bool TrySpreadTopic(MoveDraft draft, int topic, int from)
    {
        var reason = MoveReasons.TopicLeaders(draft, topic, from);
        foreach (
            var to in draft.Index.EligibleBrokers.OrderBy(to => draft.Current.TopicLeaders(topic, to)).ThenBy(to => to)
        )
        {
            var outgoing = TransferablePartitions(draft, from, to)
                .Where(partition =>
                    draft.Index.Topic[partition] == topic && !WouldExceedTopicShare(draft, partition, to)
                )
                .Take(1)
                .ToList();
            var incoming = TransferablePartitions(draft, to, from)
                .Where(partition =>
                    draft.Index.Topic[partition] != topic && !WouldExceedTopicShare(draft, partition, from)
                )
                .Take(1)
                .ToList();
            if (outgoing is not [var outgoingPartition] || incoming is not [var incomingPartition])
                continue;
            Exchange(draft, outgoingPartition, from, incomingPartition, to, reason);
            return true;
        }

        return false;
    }

    private static void Exchange(
        MoveDraft draft,
        int outgoingPartition,
        int from,
        int incomingPartition,
        int to,
        string reason
    )
    {
        draft.SetLeader(outgoingPartition, to, reason);
        draft.SetLeader(incomingPartition, from, reason);
    }
}
