namespace GitOpsKafka.Core.Planning.Commits;

/// <summary>
/// Lets a preview look beyond the <see cref="ParentGate"/>. If a commit changes what a parent allows, such as its mode,
/// the reconciler plans the dependents again afterward, and that plan is the one that takes effect. Pure.
/// </summary>
internal static class CommittedParents
{
    /// <param name="planAgain">Plans the same revision against another state.</param>
    /// <returns>The plan in which the dependents of such a parent are planned against its new spec.</returns>
    public static Plan Apply(Plan plan, ObservedState observed, Func<ObservedState, Plan> planAgain)
    {
        var parents = plan
            .Changes.Where(change =>
                change.Blocked is null && ResourceKinds.Get(change.Key.Kind).MustPrecedeDependents(change, observed)
            )
            .ToDictionary(change => change.Key);
        if (parents.Count == 0)
            return plan;

        var committed = planAgain(parents.Values.Aggregate(observed, WithSpecOf));
        return committed with
        {
            Changes = [.. parents.Values, .. committed.Changes.Where(change => !parents.ContainsKey(change.Key))],
        };
    }

    /// <summary>Returns the state in which a live resource has the spec that a change gives it.</summary>
    public static ObservedState WithSpecOf(ObservedState observed, Change change)
    {
        var key = ResourceKinds.ObjectOf(change.Key);
        var json = observed.Find(key)!.ToNode();
        json["spec"] = change.Desired!.Manifest.ToNode()["spec"]!.DeepClone();
        return observed.With(KubeObject.Of(key.Type, json));
    }
}
