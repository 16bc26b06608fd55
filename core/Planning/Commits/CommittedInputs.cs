using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Planning.Commits;

/// <summary>
/// Lets a preview show what follows from the change of a cluster or a user. The pods of a registry, for example, are
/// rendered from the live listeners of their cluster, and restart after those have changed. Pure.
/// </summary>
internal static class CommittedInputs
{
    /// <param name="planAgain">Plans the same revision against another state.</param>
    /// <returns>The plan in which such pods are rendered from the new specs.</returns>
    public static Plan Apply(Plan plan, Revision revision, ObservedState observed, Func<ObservedState, Plan> planAgain)
    {
        var inputs = revision
            .Resources.Values.Where(desired => IsRenderedFromInputs(desired.Key))
            .SelectMany(desired =>
                ResourceKinds.Get(desired.Key.Kind).TargetsOf(desired.Key.Namespace, desired.Manifest.Json)
            )
            .ToHashSet();
        var changed = plan
            .Changes.Where(change => inputs.Contains(change.Key) && !IsRenderedFromInputs(change.Key))
            .Where(change => change.Blocked is null && ManifestRisks.FindPreviousVersion(change, observed) is not null)
            .ToList();
        if (changed.Count == 0)
            return plan;

        // A denied spec never reaches a status.
        var admission = new AdmissionPreview(plan, observed, revision.Commit.Time);
        var admitted = changed
            .Where(change => admission.Of(change).All(violation => violation.Severity != Severity.Deny))
            .Aggregate(observed, CommittedParents.WithSpecOf);
        var committed = changed.Aggregate(observed, CommittedParents.WithSpecOf);
        foreach (var input in inputs)
        {
            if (committed.FindIfObserved(ResourceKinds.ObjectOf(input)) is not { } live)
                continue;
            committed = committed.With(ResourceKinds.Get(input.Kind).PredictStatus(live, observed, admitted));
        }

        var following = planAgain(committed).Changes.Where(IsRendering).ToList();
        var byKey = following.ToDictionary(change => change.Key);
        var (deletions, others) = (plan.Changes.Where(IsDeletion), plan.Changes.Where(change => !IsDeletion(change)));
        return plan with
        {
            Changes =
            [
                .. others.Select(change => byKey.GetValueOrDefault(change.Key, change)),
                .. following.ExceptBy(plan.Changes.Select(change => change.Key), change => change.Key),
                .. deletions,
            ],
        };
    }

    private static bool IsDeletion(Change change) => change.Operation == ChangeOperation.Delete;

    private static bool IsRendering(Change change) => !IsDeletion(change) && IsRenderedFromInputs(change.Key);

    private static bool IsRenderedFromInputs(ResourceKey key) =>
        ResourceKinds.Get(key.Kind) is IWorkloadKind and KindDefinition { Parent: not null };
}
