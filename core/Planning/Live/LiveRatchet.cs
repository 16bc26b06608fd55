using GitOpsKafka.Core.Policies;

namespace GitOpsKafka.Core.Planning.Live;

/// <summary>
/// Validates desired resources against what has already been applied. A denial that the applied resource has too
/// becomes a warning, so a new or stricter rule does not stop a platform that works. Pure and thread-safe.
/// </summary>
public static class LiveRatchet
{
    /// <summary>Returns the validation function for the resources of a commit.</summary>
    /// <param name="live">Must contain all of our kinds.</param>
    public static Func<Resource, IRelatedResources, ValidationResult> For(Commit commit, ObservedState live) =>
        (resource, related) =>
            Validate(new RuleInput(null, resource, related) { Time = commit.Time, IsFromGit = true }, live);

    /// <summary>Runs all rules, and turns the denials that the applied resource has too into warnings.</summary>
    internal static ValidationResult Validate(RuleInput input, ObservedState live) =>
        Apply(RuleSet.Validate(input), input, live);

    /// <param name="result">The result of all rules for the input.</param>
    internal static ValidationResult Apply(ValidationResult result, RuleInput input, ObservedState live)
    {
        if (result.IsAllowed || LastApplied(input.Subject, live) is not { } applied)
            return result;

        // The applied resource is validated among the live resources. Otherwise a commit that breaks a topic by
        // changing its cluster would pass, because the topic itself is unchanged.
        var related = new LiveRelatedResources(live);
        var before = RuleSet
            .Validate(input with { New = applied, IsLive = true, Related = related, Committed = input.Related })
            .Violations;
        var existing = before.Concat(PolicyChecks.FindExisting(applied, input, related));
        return new ValidationResult([.. Ratchet.DowngradeExisting(result.Violations, existing)]);
    }

    /// <returns>Null if no worker has applied the resource, even though it may exist in Kubernetes.</returns>
    private static Resource? LastApplied(Resource desired, ObservedState live)
    {
        var kind = ResourceKinds.Get(desired.GetType().Name);
        var found = live.Find(new ObjectKey(kind.Type, desired.Metadata.Namespace, desired.Metadata.Name));
        return found is null ? null : LastApplied(found);
    }

    /// <inheritdoc cref="LastApplied(Resource, ObservedState)"/>
    internal static Resource? LastApplied(KubeObject live) =>
        AppliedObject(live) is { } applied ? LiveRelatedResources.Read(applied) : null;

    private static KubeObject? AppliedObject(KubeObject live)
    {
        if (live.IsTerminating)
            return null;
        return !UnmanagedResources.IsUnmanaged(live) || UnmanagedResources.IsAdopted(live)
            ? live
            : UnmanagedResources.LastApplied(live);
    }
}
