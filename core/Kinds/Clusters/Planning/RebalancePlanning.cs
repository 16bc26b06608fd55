using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Kinds.Clusters.Healing;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;
using GitOpsKafka.Core.Kinds.Clusters.Topology;

namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>Plans the partition moves of a <see cref="ClusterRequest.Rebalance"/>. Pure.</summary>
internal static class RebalancePlanning
{
    /// <summary>
    /// The length of each half of a change id. The second half identifies the moves. The first half identifies their
    /// record, because users refer to a change by a prefix of its id.
    /// </summary>
    private const int IdPartLength = 20;

    /// <returns>Null if there is no request.</returns>
    public static BalanceRequest? RequestOf(KubeObject? live, ObservedState observed) =>
        ClusterRequest.Rebalance.PendingIn(live, observed).FirstOrDefault()?.Moves;

    /// <summary>Plans the rebalance as a separate change, when no other work remains.</summary>
    /// <returns>Null if there is no request, or if another change is being continued.</returns>
    public static Change? Plan(ResourceDifference difference, KafkaCluster cluster, ObservedState observed)
    {
        if (difference.Live is not { } live || PlanMoves(live, cluster, observed) is not { } moves)
            return null;
        var record = ClusterRequest.Rebalance.PendingIn(live, observed)[0];
        var requestHash = Planner.Hash(["rebalance", difference.Desired.Key.ToString(), live.Uid, record.Spec.Target])[
            ..IdPartLength
        ];
        // Another change that only waits for its nodes performs the moves too, because a node may never return.
        var nodes = ClusterNodes.Of(cluster, observed);
        var isRepair =
            !moves.CannotDrain && (nodes.AwaitsOnlyLostMachines || (!moves.Request.Drain.IsEmpty && !nodes.IsSettled));
        if (difference.ChangeId?.Contains(requestHash, StringComparison.Ordinal) == false && !isRepair)
            return null;
        var id = difference.ChangeId ?? Planner.Hash([requestHash, record.Occurrence])[..IdPartLength] + requestHash;
        var change = FixedChanges.ForRequest(difference, id, record, [moves]);
        return change with { Blocked = PartitionMovePlanning.CheckDrainable(moves) };
    }

    /// <summary>Plans the drain of a broker that is down from the live resource, because a commit is blocked.</summary>
    public static Change? PlanUrgentDrain(ResourceDifference difference, ObservedState observed)
    {
        if (
            difference.Live is not { } live
            || RequestOf(live, observed) is not { } request
            || !ReadableClusters.Contains(live)
        )
            return null;
        var cluster = ClusterLayout.AddTo(ReadableClusters.Read(live), observed);
        var isUrgent = NodeObjects
            .Of(cluster, observed)
            .Any(node => request.Drain.Contains(node.Id) && node.IsDrainUrgent);
        return isUrgent && Plan(difference, cluster, observed) is { Blocked: null } drain ? drain : null;
    }

    /// <summary>
    /// Returns the requested moves as part of another change. That change may deliberately wait for days, but a disk
    /// that is filling up cannot wait. Blocked moves are omitted, so that they block only their own change.
    /// </summary>
    public static IEnumerable<Effect> ConcurrentEffects(
        KubeObject? live,
        KafkaCluster cluster,
        ObservedState observed
    ) =>
        PlanMoves(live, cluster, observed) is { } moves && PartitionMovePlanning.CheckDrainable(moves) is null
            ? [moves]
            : [];

    private static ClusterEffect.MovePartitions? PlanMoves(
        KubeObject? live,
        KafkaCluster cluster,
        ObservedState observed
    )
    {
        if (RequestOf(live, observed) is not { } request)
            return null;
        var automatic = ClusterRequest.Rebalance.PendingIn(live, observed)[0].Action;
        var policy = automatic?.Feature == AutomationFeature.Rebalancing ? cluster.Spec.Rebalance.Automatic : null;
        var view = ScalePlan.PlacementOf(cluster, live!.Uid, observed);
        if (automatic is not null)
            view = view?.WithoutUnreachablePartitions();
        return PartitionMovePlanning.Of(request, cluster, view, observed, policy) with { Reason = automatic?.Reason };
    }
}
