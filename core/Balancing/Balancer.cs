using GitOpsKafka.Core.Balancing.Goals;
using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Canary;

namespace GitOpsKafka.Core.Balancing;

/// <summary>
/// Computes the desired replica placement and the plan that reaches it with the least data movement. Pure.
/// </summary>
public static class Balancer
{
    /// <summary>The soft goals that move replicas, in priority order. No goal makes an earlier goal worse.</summary>
    private static readonly Func<MoveDraft, bool>[] ReplicaGoals =
    [
        ReplicaGoal.Improve,
        TopicGoal.Improve,
        DiskGoal.Improve,
    ];

    /// <summary>
    /// The soft goals that only reorder replicas. They run last because they copy no data and cannot affect the other
    /// goals.
    /// </summary>
    private static readonly Func<MoveDraft, bool>[] LeaderGoals =
    [
        LeaderGoal.Improve,
        LeaderExchange.SpreadTopics,
        LeaderExchange.BalanceRates,
    ];

    /// <summary>
    /// Plans the moves for a request. The hard goals come first: no replica stays on a drained broker, the replicas of
    /// a partition are on different brokers and in as many racks as possible, and no disk exceeds its capacity. The
    /// soft goals follow as far as the hard goals allow. Planning again after all moves are complete returns an empty
    /// plan. The canary topic counts toward no goal, and it moves only off drained brokers.
    /// </summary>
    public static MovePlan Plan(Placement placement, BalanceRequest request, BalanceTolerance tolerance)
    {
        var draft = new MoveDraft(WithoutCanary(placement), request, tolerance);
        if (DistinctByTopic(HardGoals.CheckReplicationFactors(draft)) is { IsEmpty: false } overReplicated)
            return new MovePlan([], overReplicated);
        if (DistinctByTopic(HardGoals.Drain(draft)) is { IsEmpty: false } undrainable)
            return new MovePlan([], undrainable);
        var blocked = DistinctByTopic([.. HardGoals.SpreadOverRacks(draft), .. HardGoals.RelieveFullDisks(draft)]);
        ImproveUntilStable(draft, ReplicaGoals);
        draft.RestoreOriginalLeaders();
        ImproveUntilStable(draft, LeaderGoals);
        var moves = draft
            .Moves()
            .Concat(CanaryPlacement.Drain(placement, request.Drain))
            .OrderBy(move => move.Topic, StringComparer.Ordinal)
            .ThenBy(move => move.Partition);
        return new MovePlan([.. moves], blocked);
    }

    internal static Placement WithoutCanary(Placement placement) =>
        placement with
        {
            Partitions = placement.Partitions.RemoveAll(partition => partition.Topic == CanaryTopic.Name),
        };

    /// <summary>
    /// Repeats the goals until none changes anything, because a later goal's moves may enable an earlier goal to
    /// improve further.
    /// </summary>
    private static void ImproveUntilStable(MoveDraft draft, Func<MoveDraft, bool>[] goals)
    {
        bool hasChanged;
        do
        {
            hasChanged = false;
            foreach (var improve in goals)
                hasChanged |= improve(draft);
        } while (hasChanged);
    }

    private static ImmutableArray<BlockedTopic> DistinctByTopic(IEnumerable<BlockedTopic> blocked) =>
        [
            .. blocked
                .DistinctBy(topic => topic.Topic, StringComparer.Ordinal)
                .OrderBy(topic => topic.Topic, StringComparer.Ordinal),
        ];
}
