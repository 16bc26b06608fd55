namespace GitOpsKafka.Core.Planning.Claims;

/// <summary>
/// Plans the resources that are not managed by Git. They are validated here, because the webhook may have been
/// unavailable or not yet installed when they were applied.
/// </summary>
internal static class UnmanagedPlanning
{
    private const int MaxListedViolations = 10;

    public static IEnumerable<Change> Plan(
        LiveInventory inventory,
        Commit commit,
        ObservedState observed,
        PlanPolicy policy,
        ResourcePlanner planResource
    )
    {
        if (!policy.ReconcileUnmanaged)
            return [];
        var (terminating, active) = FindUnmanaged(inventory, observed.Others);
        var byReadability = active.ToLookup(live => UnmanagedResources.DesiredOf(live) is not null);
        return byReadability[true]
            .SelectMany(live => PlanOne(live, commit, observed, planResource))
            .Select(change => SystemDefaults.AttributeToWorker(change, observed, policy))
            .Concat(byReadability[false].Select(live => BlockUnreadable(live, commit)))
            .Concat(
                terminating
                    .Select(live => Pruning.PlanOne(ResourceKinds.ResourceOf(live.Key), commit, observed))
                    .OfType<Change>()
            );
    }

    /// <summary>
    /// Plans one resource. A new spec is validated first, because a cluster that violates the rules may not even be
    /// renderable. An adopted resource stays reconciled even if the rules have become stricter.
    /// </summary>
    private static IEnumerable<Change> PlanOne(
        KubeObject live,
        Commit commit,
        ObservedState observed,
        ResourcePlanner planResource
    )
    {
        var desired = UnmanagedResources.DesiredOf(live)!;
        var violations = UnmanagedResources.IsAdopted(live) ? null : CheckRules(desired.Value, observed);
        if (violations is not null && !ResourceKinds.Get(desired.Key.Kind).CanPlanInvalid)
            return
            [
                ResourceDifference.Of(desired, commit, observed).ToChange([], ExternalDifferences.None, violations),
            ];
        return planResource(desired) is { } change ? [change with { Blocked = violations ?? change.Blocked }] : [];
    }

    /// <summary>
    /// Returns the terminating and the active resources. A terminating cluster is planned so that the audit log records
    /// its deletion, although its worker needs no request. A terminating topic is omitted, because only its resource is
    /// deleted unless <see cref="PropagatedDeletions"/> plans it.
    /// </summary>
    private static (IEnumerable<KubeObject> Terminating, IEnumerable<KubeObject> Active) FindUnmanaged(
        LiveInventory inventory,
        OtherSources otherSources
    )
    {
        var byTermination = inventory
            .NotInRevision.Where(live =>
                UnmanagedResources.IsUnmanaged(live) && !otherSources.Contain(ResourceKinds.ResourceOf(live.Key))
            )
            .OrderBy(live => ResourceKinds.Rank(live.Key.Type.Kind))
            .ThenBy(live => ResourceKinds.ResourceOf(live.Key))
            .ToLookup(live => live.IsTerminating);
        var terminating = byTermination[true]
            .Where(live => ResourceKinds.Get(live.Key.Type.Kind).Deletion.PlansUnmanagedDeletion);
        return (terminating, byTermination[false]);
    }

    /// <summary>Returns the rule violations that deny the resource, or null if there are none.</summary>
    public static BlockReason? CheckRules(Resource resource, ObservedState observed)
    {
        var denials = LiveRatchet
            .Validate(new RuleInput(null, resource, new LiveRelatedResources(observed)) { IsPlanned = true }, observed)
            .Denials.ToList();
        return ToBlock(denials);
    }

    public static BlockReason? ToBlock(List<Violation> denials) =>
        denials.Count == 0 ? null : new BlockReason("RulesBroken", Print.Clauses(denials, MaxListedViolations));

    private static Change BlockUnreadable(KubeObject live, Commit commit)
    {
        var key = ResourceKinds.ResourceOf(live.Key);
        return new Change(
            Planner.Hash([
                "unreadable",
                key.ToString(),
                live.Uid,
                live.Generation.ToString(System.Globalization.CultureInfo.InvariantCulture),
            ]),
            key,
            ChangeOperation.Update,
            new Cause.FromKubectl(commit, []),
            null,
            live.At("spec") ?? default,
            [],
            [],
            new BlockReason(
                "Unreadable",
                $"{key} does not match the schema of its kind; apply it again with a spec that matches the "
                    + "current schema"
            )
        );
    }
}
