using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;

namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>
/// Applies <see cref="NodeShutdown"/> to evictions. A restarted broker is ready long before its replicas have caught
/// up, and a controller is ready before it votes. While evictions are unsafe, a patch of the worker sets the
/// PodDisruptionBudget to 0. Any other writer takes ownership of the field, so its change counts as drift. Pure.
/// </summary>
public static class EvictionHold
{
    /// <returns>
    /// The updates that adjust the budgets to the state of the partitions and the quorum. A budget that is already
    /// correct is omitted. So is a budget that another writer changed, which the planner handles.
    /// </returns>
    public static IEnumerable<Effect.ApplyObject> PlanBudgetUpdates(
        KafkaCluster cluster,
        ObservedState observed,
        KafkaHealthView health
    ) =>
        new ClusterIdentity(BrokerScaling.WithExistingBrokers(cluster, observed), "")
            .RolesWithoutPools.Select(role => PlanBudgetUpdates(role, observed, health))
            .OfType<Effect.ApplyObject>();

    /// <summary>Keeps a held budget at 0 when its other fields are applied.</summary>
    internal static KubeObject KeepHold(KubeObject rendered, KafkaCluster cluster, string uid, ObservedState observed)
    {
        if (
            rendered.Key.Type != ResourceType.PodDisruptionBudgets
            || observed.Find(rendered.Key) is not { } live
            || !IsSetByGuard(live)
        )
            return rendered;
        var identity = new ClusterIdentity(cluster, uid);
        var role = identity.Roles.First(role => role.Label == rendered.Label(MetadataKeys.Role));
        var held = DisruptionBudgetRenderer.Render(role, isHeld: true);
        return HasLimitOf(live, held) ? held : rendered;
    }

    private static Effect.ApplyObject? PlanBudgetUpdates(
        NodeRoleView role,
        ObservedState observed,
        KafkaHealthView health
    )
    {
        var rendered = DisruptionBudgetRenderer.Render(role);
        if (observed.Find(rendered.Key) is not { } live)
            return null;
        var held = DisruptionBudgetRenderer.Render(role, isHeld: true);
        var isHeld = HasLimitOf(live, held) && IsSetByGuard(live);
        var cluster = observed.FindIfObserved(ResourceKinds.ObjectOf(role.Identity.Cluster.Key));
        var isUnsafe = NodeShutdown.Of(cluster, observed).IsEvictionUnsafe(role, health);
        return (isHeld, isUnsafe) switch
        {
            (true, false) => SetLimit(live, rendered),
            (false, true) when HasLimitOf(live, rendered) => SetLimit(live, held),
            _ => null,
        };
    }

    /// <summary>
    /// Returns whether a patch of the worker set the limit. The worker patches no other field of a budget, and the API
    /// server drops managers that own nothing.
    /// </summary>
    private static bool IsSetByGuard(KubeObject live) =>
        ManagedFields
            .Of(live)
            .Select(entry => entry.Text("manager"))
            .Any(manager => manager != MetadataKeys.FieldManager && MetadataKeys.IsAutomated(manager));

    /// <summary>Compares the value as text, because a user may have written a percentage.</summary>
    private static bool HasLimitOf(KubeObject live, KubeObject rendered) =>
        live.At("spec", LimitField(rendered))?.ToString() == $"{LimitOf(rendered)}";

    private static string LimitField(KubeObject rendered) =>
        rendered.At("spec", "minAvailable") is null ? "maxUnavailable" : "minAvailable";

    private static int LimitOf(KubeObject rendered) => rendered.At("spec", LimitField(rendered))!.Value.GetInt32();

    private static Effect.ApplyObject SetLimit(KubeObject live, KubeObject rendered) =>
        new(live.ToApplyPatch("spec", new JsonObject { [LimitField(rendered)] = LimitOf(rendered) }), Exists: true, [])
        {
            FieldManager = MetadataKeys.WorkerManager,
        };
}
