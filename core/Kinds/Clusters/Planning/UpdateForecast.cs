using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>
/// Uses the planner to predict what an update of a live cluster will do to its nodes and its data, before the update is
/// stored. Pure.
/// </summary>
public static class UpdateForecast
{
    private const string BrokerReplicasPath = "spec.brokers.replicas";

    /// <summary>The planner needs a commit, but its author and time do not influence the effects.</summary>
    private static readonly Commit PlaceholderCommit = new(
        ResourceKey.Of("GitSource", "none", "none"),
        "",
        "",
        "",
        "",
        "",
        "",
        DateTimeOffset.UnixEpoch,
        0
    );

    /// <summary>Returns the predicted effects of the update.</summary>
    /// <param name="old">The live cluster.</param>
    /// <param name="updated">The cluster as it is about to be stored.</param>
    /// <param name="observed">Must contain at least the GitOpsKafka kinds, StatefulSets and pods.</param>
    /// <returns>
    /// The effects in execution order, without object writes. Empty unless the update causes an additional restart or
    /// data move, and also empty if the update will not be applied.
    /// </returns>
    public static ImmutableArray<Effect> Of(KubeObject old, KubeObject updated, ObservedState observed)
    {
        if (
            IsFullyManagedByGit(old)
            || UnmanagedResources.DesiredOf(old) is not { } before
            || UnmanagedResources.DesiredOf(updated) is not { Value: KafkaCluster cluster } after
            || before.Hash == after.Hash
        )
            return [];
        var deltas = UnmanagedResources.Between(before.Manifest, after.Manifest);
        // A cluster that violates the rules may not even be renderable, and nothing is applied until it is valid.
        if (
            !WillBeApplied(old, deltas)
            || !LiveRatchet
                .Validate(new RuleInput(null, cluster, new LiveRelatedResources(observed)), observed)
                .IsAllowed
        )
            return [];
        var current = WithLiveCluster(observed, old);
        var effects = PlanEffects(after, current);
        if (!effects.Exists(IsDisruptive))
            return [];
        var pending = PlanEffects(before, current);
        effects.RemoveAll(effect => pending.Exists(other => Covers(other, effect)));
        return effects.Exists(IsDisruptive)
            ? [.. effects.Select(effect => WithRestartReasons(effect, cluster, deltas))]
            : [];
    }

    /// <summary>
    /// Returns whether every manual change of the cluster is reverted because Git manages it. This is true of most
    /// clusters, which then need no further checks.
    /// </summary>
    private static bool IsFullyManagedByGit(KubeObject old) =>
        !UnmanagedResources.IsUnmanaged(old) && FieldOwners.IsAppliedByUs(old, BrokerReplicasPath);

    /// <summary>
    /// Returns whether the update takes effect. A manifest in Git can leave only the broker count to other field
    /// managers.
    /// </summary>
    private static bool WillBeApplied(KubeObject old, ImmutableArray<FieldDelta> deltas) =>
        UnmanagedResources.IsUnmanaged(old) || deltas is [{ Path: BrokerReplicasPath }];

    private static bool IsDisruptive(Effect effect) =>
        effect
            is ClusterEffect.RestartNodes
                or ClusterEffect.MovePartitions
                or ClusterEffect.RetireVolumes
                or ClusterEffect.SplitNodes
                or ClusterEffect.ConvertSecurity
                or ClusterEffect.Migrate;

    /// <summary>
    /// Returns whether an effect that is already pending includes the other effect, so that the other adds no work.
    /// </summary>
    private static bool Covers(Effect pending, Effect effect) =>
        (pending, effect) is (ClusterEffect.RestartNodes pendingRestart, ClusterEffect.RestartNodes restart)
            ? !restart.Pods.Except(pendingRestart.Pods).Any() && !restart.Reasons.Except(pendingRestart.Reasons).Any()
            : pending.Describe() == effect.Describe();

    /// <summary>
    /// Plans the resource as if it came from Git. The planner then compares it with the live resource, which is the
    /// previous desired state.
    /// </summary>
    private static List<Effect> PlanEffects(DesiredResource desired, ObservedState observed) =>
        Planner.PlanOne(desired with { IsUnmanaged = false }, PlaceholderCommit, observed) is { Blocked: null } change
            ?
            [
                .. change.Effects.Where(effect =>
                    effect is not (Effect.ApplyObject or Effect.ReplaceObject or Effect.DeleteObject)
                ),
            ]
            : [];

    private static Effect WithRestartReasons(Effect effect, KafkaCluster cluster, ImmutableArray<FieldDelta> deltas) =>
        effect is ClusterEffect.RestartNodes restart
            ? restart with
            {
                Reasons = RestartReasons.Of(cluster, restart.Reasons, [.. deltas.Select(Redaction.Of)]),
            }
            : effect;

    /// <summary>
    /// Adds the live cluster to the observed state. Types that were not observed are added as empty: they can only
    /// cause object writes, never restarts or moves.
    /// </summary>
    private static ObservedState WithLiveCluster(ObservedState observed, KubeObject old)
    {
        var objects = observed.Objects.SetItem(old.Key.Type, observed.OfType(old.Key.Type).SetItem(old.Key, old));
        foreach (var type in ClusterRenderer.ObservedTypes.Where(type => !observed.Objects.ContainsKey(type)))
            objects = objects.Add(type, ImmutableDictionary<ObjectKey, KubeObject>.Empty);
        return observed with { Objects = objects };
    }
}
