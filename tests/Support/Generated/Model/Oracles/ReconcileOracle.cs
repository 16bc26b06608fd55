using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>
/// Checks that <c>reconcile --wait</c> exits with 0 exactly if the servers match the commit. A success is compared with
/// the servers at that moment, and any other result with the servers at rest.
/// </summary>
internal static class ReconcileOracle
{
    public static IEnumerable<Failure> Check(StepRecord step)
    {
        if (step.Reconcile is not { } run || !step.IsSettled)
            return [];
        if (run.AtSuccess is { } snapshot)
            return FindDifferences(step, snapshot)
                .Select(difference => new Failure("reconcile: exits with 0 although the servers differ", difference));

        var live = ResourceSet.Of(step.After);
        // The snapshot lacks some causes, such as an unavailable server, a password or an incompatible schema.
        var hasCause =
            step.IsImpaired
            || step.PlanAtRest.Plan.Changes.Any(change => !change.IsScheduled)
            || step.Active.Keys.Any(key => !live[key].HasCondition("Ready") || live[key].HasCondition("Blocked"))
            || FindDifferences(step, step.After).Any();
        if (!hasCause)
            return [new Failure("reconcile: does not exit with 0 although the servers match", run.Output)];
        if (run.Code is null && !live.Keys.Any(key => MayStillComplete(live[key])))
            return [new Failure("reconcile: waits although nothing is in progress", run.Output)];
        var namesResource =
            run.Output.Contains("]: ", StringComparison.Ordinal)
            || run.Output.Contains("missing: ", StringComparison.Ordinal);
        if (run.Code == 1 && !namesResource && !step.IsRejected)
            return [new Failure("reconcile: fails without a reason", run.Output)];
        return [];
    }

    /// <summary><see cref="RestOracle"/> checks that such a wait has a cause.</summary>
    private static bool MayStillComplete(JsonElement resource) =>
        resource.Field("metadata", "deletionTimestamp").Exists()
        || (resource.HasCondition("Reconciling") && resource.Condition("Ready").TextAt("status") == "Unknown");

    private static IEnumerable<string> FindDifferences(StepRecord step, PlatformSnapshot snapshot)
    {
        if (step.IsRejected)
            return ["the commit is rejected"];
        var live = ResourceSet.Of(snapshot);
        var scheduled = step.PlanAtRest.Plan.Changes.Where(change => change.IsScheduled).Select(change => change.Key);
        var fromGit = live.Keys.Where(key =>
            live[key].TextAt("metadata", "labels", "gitopskafka.io/source") == "platform"
            && live[key].Condition("Blocked").TextAt("reason") is not ("DeletionDelayed" or "DelayedDeletionPending")
        );
        return from key in step.Head.Keys.Union(fromGit).Except(scheduled)
            from difference in Compare(step.Head[key], snapshot, live, key)
            select $"{key}: {difference}";
    }

    private static List<string> Compare(
        JsonElement manifest,
        PlatformSnapshot snapshot,
        ResourceSet live,
        ResourceKey key
    )
    {
        if (!manifest.Exists())
            return ["the resource is not deleted"];
        if (!live.Contains(key))
            return ["the resource does not exist"];

        var actual = JsonLeaves.Of(live[key].Field("spec"));
        var differences = JsonLeaves
            .Of(manifest.Field("spec"))
            .Where(leaf => leaf.Value is not ("{}" or "[]") && leaf.Key != "schemaFile")
            .Where(leaf => actual.GetValueOrDefault(leaf.Key) != leaf.Value)
            .Select(leaf => $"spec.{leaf.Key} is not {leaf.Value}")
            .ToList();
        differences.AddRange(StatusClaims.FindDifferences(snapshot, live, key));
        // Consumers move the offsets afterward, so Kafka does not show whether a reset has run.
        if (
            manifest.Field("spec", "offsetReset").Exists()
            && !live.IsOnlyObserved(key)
            && live[key].TextAt("status", "offsetReset", "state") != "Applied"
        )
            differences.Add("the reset is not applied");
        return differences;
    }
}
