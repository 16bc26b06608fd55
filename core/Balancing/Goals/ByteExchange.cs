using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Core.Balancing.Goals;

/// <summary>Finds two replicas to swap so that the disk usage of both brokers gets closer to their shares.</summary>
internal static class ByteExchange
{
    /// <summary>The number of small replicas to try on each side of the ideal size.</summary>
    private const int SearchWidth = 4;

    /// <param name="from">A broker that holds more bytes than its share.</param>
    /// <param name="to">A broker that holds fewer bytes than its share.</param>
    /// <returns>
    /// The best swap, ranked by the remaining imbalance and the bytes to copy. The small replica may be absent if the
    /// receiving broker can hold one more replica.
    /// </returns>
    public static (int Large, int? Small)? Find(MoveDraft draft, int from, int to, bool isDue)
    {
        int[] small =
        [
            .. draft
                .ExchangeablePartitions(to, isDue)
                .Where(partition => draft.CanExchange(partition, to, from))
                .OrderBy(partition => draft.Index.Bytes[partition])
                .ThenBy(partition => partition),
        ];
        long[] sizes = [.. small.Select(partition => draft.Index.Bytes[partition])];
        var targetBytes = Math.Min(draft.ByteSurplus(from), -draft.ByteSurplus(to));
        var canTransferReplica = draft.CanTransferReplica(from, to);
        (double Cost, int Large, int Small) best = (double.MaxValue, 0, 0);
        foreach (
            var large in draft
                .ExchangeablePartitions(from, isDue)
                .Where(partition => draft.CanExchange(partition, from, to))
        )
        {
            if (
                canTransferReplica
                && (Cost(draft, large, null, from, to, targetBytes), large, -1) is var singleMove
                && singleMove.CompareTo(best) < 0
                && !TopicGoal.WouldExceedTopicShare(draft, large, to)
            )
                best = singleMove;
            foreach (var position in CandidatePositions(sizes, draft.Index.Bytes[large] - targetBytes))
            {
                if (
                    (Cost(draft, large, small[position], from, to, targetBytes), large, small[position]) is var swap
                    && swap.CompareTo(best) < 0
                    && KeepsTopicsSpread(draft, large, small[position], from, to)
                )
                    best = swap;
            }
        }

        return best.Cost < double.MaxValue ? (best.Large, best.Small < 0 ? null : best.Small) : null;
    }

    /// <summary>Returns the positions of the smallest replicas and of those closest to the ideal size.</summary>
    private static IEnumerable<int> CandidatePositions(long[] sizes, double idealSize)
    {
        var middle = Array.BinarySearch(sizes, (long)Math.Max(0, idealSize));
        middle = middle < 0 ? ~middle : middle;
        for (var position = 0; position < Math.Min(SearchWidth, sizes.Length); position++)
            yield return position;
        for (
            var position = Math.Max(SearchWidth, middle - SearchWidth);
            position < Math.Min(sizes.Length, middle + SearchWidth);
            position++
        )
            yield return position;
    }

    /// <summary>
    /// Returns the cost of a swap, or <see cref="double.MaxValue"/> if the swap would not bring the two brokers closer
    /// to their shares.
    /// </summary>
    private static double Cost(MoveDraft draft, int large, int? small, int from, int to, double targetBytes)
    {
        var gain = draft.Index.Bytes[large] - (small is { } smallPartition ? draft.Index.Bytes[smallPartition] : 0);
        if (gain <= 0 || gain >= draft.ByteSurplus(from) - draft.ByteSurplus(to) - 1)
            return double.MaxValue;
        var copied =
            (double)draft.Index.Bytes[large] * draft.Current.AddedCopies(large, from, to)
            + (
                small is { } returningPartition
                    ? (double)draft.Index.Bytes[returningPartition]
                        * draft.Current.AddedCopies(returningPartition, to, from)
                    : 0
            );
        return Math.Abs(gain - targetBytes) + copied / 2;
    }

    private static bool KeepsTopicsSpread(MoveDraft draft, int first, int second, int from, int to) =>
        draft.Index.Topic[first] == draft.Index.Topic[second]
        || !(TopicGoal.WouldExceedTopicShare(draft, first, to) || TopicGoal.WouldExceedTopicShare(draft, second, from));
}
