namespace GitOpsKafka.Core.Servers;

/// <summary>
/// Adds to a preview what a reviewer must know about external servers. In the mode Observe, the commit that declares a
/// risky value writes nothing, and the commit that sets Manage does not contain the value. Pure.
/// </summary>
public static class ExternalPreview
{
    private const int MaxListedNames = 5;

    /// <summary>Rates each switch to Manage, and lets each kind refine its changes.</summary>
    public static Plan Refine(Plan plan, Revision revision, ObservedState observed) =>
        plan with
        {
            Changes =
            [
                .. plan.Changes.Select(change =>
                    RateSwitch(
                        ResourceKinds.Get(change.Key.Kind).RefinePreview(change, plan, observed),
                        plan,
                        revision,
                        observed
                    )
                ),
            ],
        };

    /// <summary>Returns a sentence for each risk that a change has only after its server is set to Manage.</summary>
    public static IEnumerable<string> FindDeferredRisks(Plan plan, Revision revision, ObservedState observed)
    {
        var related = new LiveRelatedResources(observed);
        var deferred = (
            from change in plan.Changes
            where change is { Desired: not null, Blocked: null, Cause: not Cause.FromDrift }
            let server = ResourceKinds.ParentOf(change.Desired!.Manifest)
            where server is not null && related.Find(server) is not null
            where
                ServerPolicy
                    .Of(revision.Resources.GetValueOrDefault(server!)?.Value ?? related.Find(server!))
                    .IsReadOnly
            select (Change: change, Server: server!)
        ).ToList();
        if (deferred.Count == 0)
            return [];

        var managed = deferred.Select(entry => entry.Server).Distinct().Aggregate(observed, WithModeManage);
        var later = Planner
            .Plan(revision, managed, PlanPolicy.Default with { Prune = false })
            .Changes.ToLookup(change => change.Key);
        return from entry in deferred
            from hazard in later[entry.Change.Key].SelectMany(change => change.Hazards)
            where !entry.Change.Hazards.Any(known => known.Risk == hazard.Risk)
            select $"{entry.Change.Key}: risk of {hazard} as soon as the mode of {entry.Server} is Manage";
    }

    private static ObservedState WithModeManage(ObservedState observed, ResourceKey server)
    {
        var key = ResourceKinds.ObjectOf(server);
        var json = observed.Find(key)!.ToNode();
        json["spec"]!["mode"] = nameof(ManagementMode.Manage);
        return observed.With(KubeObject.Of(key.Type, json));
    }

    /// <summary>Assumes the worst for each dependent that the plan has not compared and that may differ.</summary>
    private static Change RateSwitch(Change change, Plan plan, Revision revision, ObservedState observed)
    {
        if (
            change.Effects is not [Effect.ApplyObject apply, ..]
            || change.Desired is null
            || ServerPolicy.Of(change.Desired.Value).IsReadOnly
            || observed.Find(change.Key) is not { } server
            || !ServerPolicy.Of(LiveRelatedResources.Read(server)).IsReadOnly
        )
            return change;

        var deleted = plan
            .Changes.Where(other => other is { Operation: ChangeOperation.Delete, Blocked: null })
            .Select(other => other.Key)
            .ToHashSet();
        var hazards =
            from kind in ResourceKinds.All
            from live in observed.OfType(kind.Type).Values
            where !live.IsTerminating && kind.ParentOf(live) == change.Key
            let key = ResourceKinds.ResourceOf(live.Key)
            let risk = kind.OverwriteRisk
            where risk != RiskClass.Safe && !deleted.Contains(key)
            where !IsCompared(live, revision, observed) && MayDiffer(live, server)
            orderby key
            group key by risk into keys
            select new Hazard(
                keys.Key,
                "the mode Manage, which overwrites what may differ on the server for "
                    + $"{Print.List(keys, MaxListedNames)}; "
                    + "plan those manifests with --with-kafka to see the differences"
            );
        var rated = apply with { RatedHazards = apply.RatedHazards.AddRange(hazards) };
        return change with { Effects = change.Effects.SetItem(0, rated) };
    }

    /// <summary>Returns whether the resource's own change shows what is written. Work in progress has none.</summary>
    private static bool IsCompared(KubeObject live, Revision revision, ObservedState observed) =>
        revision.Resources.ContainsKey(ResourceKinds.ResourceOf(live.Key))
        && !ReconcileProgress.IsReconciling(live)
        && ResourceKinds.Get(live.Key.Type.Kind).IsServerObserved(live, observed);

    /// <summary>A status proves a match only while it is current. The creation of a missing topic is safe.</summary>
    private static bool MayDiffer(KubeObject live, KubeObject server)
    {
        if (!server.IsConditionTrue("Ready") || ReconcileProgress.IsReconciling(live))
            return true;
        if (live.FindTrueCondition("Stalled") is { } stalled)
            return stalled.Reason != ExternalReasons.TopicNotFound;
        return !live.IsConditionTrue("Ready") || ReportedBlock.Of(live) is not null;
    }
}
