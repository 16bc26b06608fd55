using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Core.Balancing.Goals;

/// <summary>
/// Brings disk usage within the tolerance by swapping large replicas for small ones. Replica counts do not become less
/// even.
/// </summary>
internal static class DiskGoal
{
    /// <returns>Whether any replica moved.</returns>
    public static bool Improve(MoveDraft draft)
    {
        var isDue = draft.NeedsBalancing(LoadMeasure.Bytes(draft));
        return BrokerPairs.Improve(
            draft,
            draft.ByteSurplus,
            (from, to) => IsOutsideTarget(from) || IsOutsideTarget(to),
            (from, to) => TryExchange(draft, from, to, isDue)
        );

        bool IsOutsideTarget(int broker) =>
            Math.Abs(draft.ByteSurplus(broker)) > draft.ByteShare(broker) * draft.Tolerance.Bytes / 2;
    }

    private static bool TryExchange(MoveDraft draft, int from, int to, bool isDue)
    {
        if (ByteExchange.Find(draft, from, to, isDue) is not { } swap)
            return false;
        var reason = MoveReasons.Bytes(draft, from, to);
        draft.Move(swap.Large, from, to, reason);
        if (swap.Small is { } small)
            draft.Move(small, to, from, reason);
        return true;
    }
}
