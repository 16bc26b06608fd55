namespace GitOpsKafka.Platform.Balancing;

/// <summary>
/// Brings disk usage within the tolerance by swapping large replicas for small ones. Replica counts do not become less
/// even.
/// </summary>
internal static class DiskGoal
{
    /// <returns>Whether any replica moved.</returns>
    public static bool Improve(MoveDraft draft)
    {
        var isDue = draft.NeedsBalancing(
            broker => draft.Current.Bytes[broker],
            draft.ByteShare,
            draft.Tolerance.Bytes,
            draft.Tolerance.MinBytes
        );
        var exhaustedPairs = new HashSet<(int, int)>();
        var moved = false;
        while (TryImproveOnce(draft, isDue, exhaustedPairs))
            moved = true;
        return moved;
    }

    private static bool TryImproveOnce(MoveDraft draft, bool isDue, HashSet<(int From, int To)> exhaustedPairs)
    {
        bool IsOutsideTarget(int broker) =>
            Math.Abs(draft.ByteSurplus(broker)) > draft.ByteShare(broker) * draft.Tolerance.Bytes / 2;
        var overloaded = draft
            .Index.EligibleBrokers.Where(broker => draft.ByteSurplus(broker) > 0)
            .OrderByDescending(draft.ByteSurplus)
            .ThenBy(broker => broker);
        var underloaded = draft
            .Index.EligibleBrokers.Where(broker => draft.ByteSurplus(broker) < 0)
            .OrderBy(draft.ByteSurplus)
            .ThenBy(broker => broker)
            .ToList();
        foreach (var from in overloaded)
        {
            foreach (
                var to in underloaded.Where(to =>
                    (IsOutsideTarget(from) || IsOutsideTarget(to)) && !exhaustedPairs.Contains((from, to))
                )
            )
            {
                if (ByteExchange.Find(draft, from, to, isDue) is { } swap)
                {
                    Exchange(draft, swap, from, to);
                    return true;
                }

                exhaustedPairs.Add((from, to));
            }
        }

        return false;
    }

    private static void Exchange(MoveDraft draft, (int Large, int? Small) swap, int from, int to)
    {
        var reason = MoveReasons.Bytes(draft, from, to);
        draft.Move(swap.Large, from, to, reason);
        if (swap.Small is { } small)
            draft.Move(small, to, from, reason);
    }
}
