using GitOpsKafka.Core.Kinds.Clusters.Growth;
using GitOpsKafka.Core.Kinds.Clusters.Healing;
using GitOpsKafka.Core.Kinds.Clusters.Planning;

namespace GitOpsKafka.Core.Kinds.Clusters.Requests;

/// <summary>
/// Plans the requests that repair a cluster. They follow from the live state, so that a blocked commit does not
/// delay them, and any change that is in progress performs them too. Pure.
/// </summary>
internal static class RepairPlanning
{
    public static ImmutableArray<ClusterEffect.Repair> EffectsOf(KubeObject? live, ObservedState observed) =>
        live is null || !ReadableClusters.Contains(live)
            ? []
            :
            [
                .. from record in ClusterRequest.Replace.PendingIn(live, observed).Take(1)
                select NodeReplacement.EffectOf(record, live, observed),
                .. from record in ClusterRequest.Grow.PendingIn(live, observed)
                select GrowthRequest.EffectOf(record, live, observed),
                .. ClusterRequest.Remount.PendingIn(live, observed).Take(1).Select(RemountRequest.EffectOf),
            ];

    /// <summary>Returns the change that performs at least one repair, and the moves that cannot wait for it.</summary>
    public static Change ToChange(
        ResourceDifference difference,
        ImmutableArray<ClusterEffect.Repair> repairs,
        IEnumerable<Effect> moves,
        ObservedState observed
    )
    {
        var record = repairs[0].Request.PendingIn(difference.Live, observed)[0];
        var id = difference.ChangeId ?? Planner.Hash([record.Spec.Type, difference.Live!.Uid, record.Occurrence]);
        return FixedChanges.ForRequest(difference, id, record, [.. repairs, .. moves]);
    }
}
