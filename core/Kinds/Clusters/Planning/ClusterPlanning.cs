using GitOpsKafka.Core.Kinds.Clusters.Healing;
using GitOpsKafka.Core.Kinds.Clusters.Migration;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Replication;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;
using GitOpsKafka.Core.Kinds.Clusters.Security;
using GitOpsKafka.Core.Kinds.Clusters.Topology;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;

namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>
/// Plans one cluster: the KafkaCluster resource, its generated objects, the nodes that run an outdated configuration,
/// and finally its metadata version.
/// </summary>
internal static class ClusterPlanning
{
    public static Change? Plan(ResourceDifference difference, KafkaCluster cluster, ObservedState observed)
    {
        cluster = ClusterLayout.AddTo(cluster, observed);
        var uid = difference.Live?.Uid ?? "";
        var scale = ScalePlan.Of(difference, cluster, observed);
        if (PlanWithoutScaleIn(difference, cluster, scale, observed) is { } otherWork)
            return otherWork;
        var objects = ClusterObjects.Of(scale.EffectiveCluster, uid, observed);
        var children = objects.Outdated;
        var settings = SettingPlanning.Plan(cluster, uid, observed);
        var restarts = NodeRestarts.Plan(cluster, uid, children, observed);
        var resizes = NodeResizes.Plan(cluster, children, restarts, observed);
        var voters = VoterChange.Plan(cluster, difference.Live);
        var split = NodeSplit.Plan(cluster);
        var replication = InternalTopics.Plan(cluster, difference.Live);
        var repairs = RepairPlanning.EffectsOf(difference.Live, observed);
        var migration = MigrationPlanning.Plan(cluster);
        var security = SecurityPlanning.Plan(cluster);
        var runtime = RuntimePlan.Of(difference, cluster, observed);
        if (
            !difference.MustApply
            && objects.AreUpToDate
            && settings is null
            && restarts is null
            && resizes.IsEmpty
            && scale.Effects.IsEmpty
            && voters is null
            && split is null
            && replication is null
            && migration is null
            && security is null
        )
            return PlanForCurrentNodes(difference, cluster, repairs, runtime, observed);

        var volumes = VolumeRetirement.Plan(scale.EffectiveCluster, uid, restarts, observed).ToList();
        // A pending configuration differs because its change is not complete, which is not drift.
        var settingDrift = SettingPlanning.Deltas(PendingSettings.Exist(difference.Live) ? null : settings);
        var deletions = objects.Obsolete.ToLookup(
            live => OptionalTypes.All.Contains(live.Key.Type),
            live => new Effect.DeleteObject(live.Key, live.Uid)
        );
        var change = difference.ToChange(
            [
                .. repairs,
                .. ScalingEffects(cluster, observed),
                .. UpgradeEffects(cluster, difference),
                // Routes are found through their Services, so they are deleted before those change.
                .. deletions[true],
                .. children.Where(child => !child.RequiresReplacement).Select(child => child.ToEffect()),
                .. objects.NeedVolumeExpansion
                    ? [new ClusterEffect.ExpandVolumes(objects.Pvcs)]
                    : Array.Empty<Effect>(),
                .. children.Where(child => child.RequiresReplacement).Select(child => child.ToEffect()),
                .. deletions[false],
                .. runtime.Effects,
                .. resizes,
                .. settings is null ? Array.Empty<Effect>() : [settings],
                .. MoveEffects(difference, cluster, scale, observed),
                .. new Effect?[] { voters, replication, restarts, split }.OfType<Effect>(),
                .. volumes,
                .. new Effect?[] { security, migration }.OfType<Effect>(),
            ],
            (
                difference.IsManifestApplied
                    ? ExternalDifferences
                        .Of(scale.IsNew ? ClusterObjects.Of(cluster, uid, observed).Outdated : children, observed)
                        .WithScaling(scale.ChangesDefaultPool)
                        .With([.. VolumeExpansion.Deltas(objects.Pvcs), .. settingDrift])
                        .With(runtime.Differences.Deltas)
                        .WithVersions(restarts is null ? [] : NodeRestarts.IdentifyRequest(cluster, observed))
                    : ExternalDifferences.None
            ).With(voters, split, replication, migration, security, repairs.FirstOrDefault()),
            ClusterGuards.Check(
                cluster,
                objects,
                observed,
                difference.Previous is { } previous ? ReadableClusters.TryRead(previous) : null
            )
                ?? MigrationGuard.CheckRemoval(cluster, scale.Effects)
                ?? scale.Blocked
                ?? VolumeRetirement.CheckFit(volumes)
        );
        change = NodeRestarts.AttributeToRequests(change, cluster, observed);
        return change.Blocked is null ? change : PlanUrgentWork(difference, repairs, observed) ?? change;
    }

    /// <summary>
    /// Plans the other work with the existing brokers while an autoscaler's scale-in does not fit. No commit can revert
    /// that scale-in, so it would otherwise block every change, including the larger volumes that would make it fit.
    /// </summary>
    /// <returns>Null if there is no such scale-in, or no other work that can proceed.</returns>
    private static Change? PlanWithoutScaleIn(
        ResourceDifference difference,
        KafkaCluster cluster,
        ScalePlan scale,
        ObservedState observed
    )
    {
        if (scale.Blocked is null || !difference.Desired.IsScaledExternally)
            return null;
        // Keeping brokers that are partly drained refills them, which only a new manifest justifies.
        if (ScalingRecord.Of(difference.Live) is not null && !difference.MustApply)
            return null;
        var existing = BrokerScaling.FindExisting(new ClusterIdentity(cluster, "").Brokers, [], observed)?.Count() ?? 0;
        if (existing <= cluster.Spec.Brokers.Replicas)
            return null;
        var kept = Autoscaling.WithReplicas(difference.Desired, existing);
        var change = Plan(difference with { Desired = kept }, (KafkaCluster)kept.Value, observed);
        // A change without effects would only clear the reason of the block from the status.
        return change is { Blocked: null, Effects.IsEmpty: false } ? change : null;
    }

    /// <summary>Plans what is left when the resource, its objects and its nodes are up to date.</summary>
    private static Change? PlanForCurrentNodes(
        ResourceDifference difference,
        KafkaCluster cluster,
        ImmutableArray<ClusterEffect.Repair> repairs,
        RuntimePlan runtime,
        ObservedState observed
    )
    {
        if (!repairs.IsEmpty)
        {
            var moves = RebalancePlanning.ConcurrentEffects(difference.Live, cluster, observed);
            return runtime.AddTo(RepairPlanning.ToChange(difference, repairs, moves, observed), difference);
        }

        // Only a worker can confirm the configuration and remove the record.
        if (PendingSettings.Exist(difference.Live) && ClusterNodes.Of(cluster, observed).IsSettled)
            return runtime.ToChange(difference);
        var next = PlanFollowUp(difference, cluster, observed);
        if (!runtime.Effects.IsEmpty)
            return next is { Blocked: null } ? runtime.AddTo(next, difference) : runtime.ToChange(difference);
        // A finalization can wait weeks for approval, so it must not delay the status reset.
        return next is null or { Blocked.Code: FinalizePlanning.NotApproved }
            ? PlanStatusReset(difference, cluster, observed) ?? next
            : next;
    }

    /// <summary>Plans the repairs and the drain that a blocked commit must not delay; null if there are none.</summary>
    private static Change? PlanUrgentWork(
        ResourceDifference difference,
        ImmutableArray<ClusterEffect.Repair> repairs,
        ObservedState observed
    )
    {
        var drain = RebalancePlanning.PlanUrgentDrain(difference, observed);
        return repairs.IsEmpty ? drain : RepairPlanning.ToChange(difference, repairs, drain?.Effects ?? [], observed);
    }

    /// <summary>
    /// Returns the moves that are due, from either the scaling or a request. A requested drain precedes the moves of a
    /// recorded scaling, because those wait for every broker, and the drained one may never return.
    /// </summary>
    private static IEnumerable<Effect> MoveEffects(
        ResourceDifference difference,
        KafkaCluster cluster,
        ScalePlan scale,
        ObservedState observed
    )
    {
        var scaling = scale.Effects.OfType<ClusterEffect.MovePartitions>().FirstOrDefault();
        if (
            scaling is { Scaling.IsRecorded: false }
            || RebalancePlanning.RequestOf(difference.Live, observed) is not { } request
        )
            return scale.Effects;
        var isDue =
            scaling is null
            || (scaling.Scaling!.Leaving.IsEmpty ? !request.Drain.IsEmpty : request.Drain.Any(IsUrgent));
        var requested = isDue ? RebalancePlanning.ConcurrentEffects(difference.Live, cluster, observed).ToList() : [];
        return requested.Count > 0 ? requested : scale.Effects;

        bool IsUrgent(int broker) =>
            cluster.BrokerIds().Contains(broker)
            && NodeObjects.Of(cluster, observed).Any(node => node.Id == broker && node.IsDrainUrgent);
    }

    /// <summary>
    /// Plans the finalization or the rebalance, each of which is a change of its own. A finalization that waits for
    /// approval does not delay a rebalance.
    /// </summary>
    private static Change? PlanFollowUp(ResourceDifference difference, KafkaCluster cluster, ObservedState observed)
    {
        var finalization = MigrationPlanning.PlanFinalization(difference, cluster, observed)
            ?? FinalizePlanning.Plan(difference, cluster, observed);
        if (SecurityPlanning.PlanEnforcement(difference, cluster, observed) is { } enforcement)
            finalization =
                enforcement.Blocked is not null && finalization is { Blocked: null } ? finalization : enforcement;
        return finalization is { Blocked: null }
            ? finalization
            : RebalancePlanning.Plan(difference, cluster, observed) ?? finalization;
    }

    /// <summary>
    /// Plans an empty change that clears a rejection from the status after the rejected change was reverted. It waits
    /// until the brokers have reported their configuration, because the rejected setting may still be desired.
    /// </summary>
    private static Change? PlanStatusReset(
        ResourceDifference difference,
        KafkaCluster cluster,
        ObservedState observed
    ) =>
        difference.WasRejected
        && observed.Settings.ContainsKey(cluster.Key)
        && ClusterNodes.Of(cluster, observed).IsSettled
            ? difference.ToChange([], ExternalDifferences.None, null)
            : null;

    /// <summary>Returns effects that only describe which of the object updates scale the cluster.</summary>
    private static IEnumerable<Effect> ScalingEffects(KafkaCluster cluster, ObservedState observed) =>
        from role in new ClusterIdentity(cluster, "").Roles
        where !role.IsUndeclared
        let live = observed.Find(role.StatefulSetKey)
        let current = live is null ? (int?)null : DetachedPods.MembersOf(live).Count
        where current is not null && current != role.Spec.Replicas
        select new ClusterEffect.ScaleNodes(
            role switch
            {
                { Pool: { } pool } => $"brokers of pool {pool.Name}",
                { IsBroker: true } => "brokers",
                { IsZooKeeper: true } => "ZooKeeper servers",
                _ => "controllers",
            },
            current.Value,
            role.Spec.Replicas
        );

    private static IEnumerable<Effect> UpgradeEffects(KafkaCluster cluster, ResourceDifference difference) =>
        difference.Previous?.At("spec", "version")?.GetString() is { } from && from != cluster.Spec.Version
            ?
            [
                new ClusterEffect.UpgradeVersion(from, cluster.Spec.Version)
                {
                    IsFinalizationApproved = FinalizePlanning.FollowsUpgrade(from, cluster, difference.Live!),
                },
            ]
            : [];
}
