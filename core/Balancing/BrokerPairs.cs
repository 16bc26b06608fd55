using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Core.Balancing;

/// <summary>The search that moves load from brokers above their share to brokers below it.</summary>
internal static class BrokerPairs
{
    /// <summary>
    /// Improves one pair of brokers after another, always the one that is farthest from its shares. A pair that cannot
    /// be improved is not tried again. Otherwise a broker that cannot be relieved would be retried before every other
    /// broker.
    /// </summary>
    /// <param name="surplus">Returns the load of a broker above its share, which is negative below the share.</param>
    /// <param name="isUneven">Returns whether a broker above its share and one below it need an improvement.</param>
    /// <param name="tryImprove">Moves load from the first broker to the second, and returns whether it could.</param>
    /// <param name="epsilon">The surplus that counts as none.</param>
    /// <returns>Whether any pair was improved.</returns>
    public static bool Improve(
        MoveDraft draft,
        Func<int, double> surplus,
        Func<int, int, bool> isUneven,
        Func<int, int, bool> tryImprove,
        double epsilon = 0
    )
    {
        var brokers = draft.Index.EligibleBrokers;
        var exhaustedPairs = new HashSet<(int From, int To)>();
        var hasImproved = false;
        while (TryImproveOnce())
            hasImproved = true;
        return hasImproved;

        bool TryImproveOnce()
        {
            // The sort is stable, so brokers with the same surplus stay in the order of their IDs.
            var underloaded = brokers.Where(broker => surplus(broker) < -epsilon).OrderBy(surplus).ToList();
            foreach (var from in brokers.Where(broker => surplus(broker) > epsilon).OrderByDescending(surplus))
            {
                foreach (var to in underloaded.Where(to => isUneven(from, to) && !exhaustedPairs.Contains((from, to))))
                {
                    if (tryImprove(from, to))
                        return true;
                    exhaustedPairs.Add((from, to));
                }
            }

            return false;
        }
    }
}
