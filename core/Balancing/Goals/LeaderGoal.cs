using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Core.Balancing.Goals;

/// <summary>
/// Gives every broker the same number of leaders, as far as its replicas allow. Leadership shifts along a chain of
/// partitions from a broker with more leaders to one with fewer, until no such chain is left (the optimal semi-matching
/// of Harvey et al., 2003). No data is copied.
/// </summary>
internal static class LeaderGoal
{
    /// <returns>Whether any leader changed.</returns>
    public static bool Improve(MoveDraft draft)
    {
        if (!draft.NeedsBalancing(LoadMeasure.Leaders(draft)))
            return false;
        var graph = new LeaderGraph(draft);
        var changed = false;
        while (RunPass(draft, graph))
            changed = true;
        return changed;
    }

    private static bool RunPass(MoveDraft draft, LeaderGraph graph)
    {
        var changed = false;
        foreach (
            var from in draft
                .Index.EligibleBrokers.OrderByDescending(broker => draft.Current.Leaders[broker])
                .ThenBy(broker => broker)
                .ToList()
        )
        {
            while (graph.FindChain(from) is { } chain)
            {
                graph.ShiftLeadership(chain);
                changed = true;
            }
        }

        return changed;
    }
}
