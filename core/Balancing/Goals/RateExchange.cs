using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Core.Balancing.Goals;

/// <summary>
/// Finds two partitions whose leaders can be swapped so that the write rates of both brokers get closer to their share.
/// </summary>
internal static class RateExchange
{
    /// <summary>
    /// The largest fraction of the rate difference between two brokers that one swap may transfer. Otherwise a
    /// partition that overloads any broker would move back and forth with each rebalance.
    /// </summary>
    private const double MaxDifferenceFraction = 0.9;

    /// <param name="from">A broker that serves more than its share.</param>
    /// <param name="to">A broker that serves less than its share.</param>
    /// <param name="targetRate">
    /// The bytes per second that should move between the brokers, at least <paramref name="minGain"/>.
    /// </param>
    /// <param name="minGain">The bytes per second that must move, greater than 0.</param>
    /// <returns>
    /// The two partitions whose rate difference is closest to the target, or null if no swap achieves the minimum gain.
    /// </returns>
    public static (int Fast, int Slow)? Find(MoveDraft draft, int from, int to, double targetRate, double minGain)
    {
        var (rates, topics) = (draft.Index.Rate, draft.Index.Topic);
        var maxGain = MaxDifferenceFraction * (draft.Current.Rate[from] - draft.Current.Rate[to]);
        int[] slow =
        [
            .. LeaderExchange
                .TransferablePartitions(draft, to, from)
                .OrderBy(partition => rates[partition])
                .ThenBy(partition => partition),
        ];
        int[] unconstrained =
        [
            .. slow.Where(partition => !LeaderExchange.WouldExceedTopicShare(draft, partition, from)),
        ];
        // Swapping two partitions of the same topic does not change either broker's leader count for that topic.
        var byTopic = slow.GroupBy(partition => topics[partition])
            .ToDictionary(topic => topic.Key, topic => topic.ToArray());
        (double Deviation, int Fast, int Slow) best = (double.MaxValue, 0, 0);
        foreach (var fast in LeaderExchange.TransferablePartitions(draft, from, to))
        {
            var ideal = rates[fast] - targetRate;
            int[] others = LeaderExchange.WouldExceedTopicShare(draft, fast, to)
                ? []
                : Nearest(unconstrained, rates, ideal);
            foreach (var other in others.Concat(Nearest(byTopic.GetValueOrDefault(topics[fast], []), rates, ideal)))
            {
                var gain = rates[fast] - rates[other];
                if (
                    gain >= minGain
                    && gain <= maxGain
                    && (Math.Abs(gain - targetRate), fast, other) is var pair
                    && pair.CompareTo(best) < 0
                )
                    best = pair;
            }
        }

        return best.Deviation < double.MaxValue ? (best.Fast, best.Slow) : null;
    }

    /// <summary>
    /// Returns the closest partition on each side of a rate. If neither of the two is suitable, no other partition is.
    /// </summary>
    /// <param name="sorted">The partitions, sorted by rate.</param>
    private static int[] Nearest(int[] sorted, ImmutableArray<long> rates, double rate)
    {
        var (low, high) = (0, sorted.Length);
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = rates[sorted[middle]] < rate ? (middle + 1, high) : (low, middle);
        }

        return sorted[Math.Max(0, low - 1)..Math.Min(sorted.Length, low + 1)];
    }
}
