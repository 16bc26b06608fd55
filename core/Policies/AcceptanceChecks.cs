namespace GitOpsKafka.Core.Policies;

/// <summary>
/// Repeats the rules and the policies for a manifest. A violation counts as existing only if the version in the
/// <see cref="Acceptance"/> has it, whatever the metadata of the live resource claims. Pure.
/// </summary>
public static class AcceptanceChecks
{
    /// <summary>Returns why a manifest must not be applied, or null if it may be. Budgets are not added up.</summary>
    public static BlockReason? Check(
        DesiredResource desired,
        KubeObject? live,
        Acceptance acceptance,
        IRelatedResources related,
        DateTimeOffset time
    )
    {
        var accepted = live is null ? null : acceptance.FindVersion(live);

        // A commit was validated as a whole, and its other changes may not be applied yet.
        var context = desired.IsUnmanaged || accepted is null ? related : NoRelatedResources.Instance;
        var denials = ExceptExisting(desired.Value, accepted, resource =>
            FindDenials(resource, context, isLive: ReferenceEquals(resource, accepted))
        );
        if (UnmanagedPlanning.ToBlock(denials) is { } broken)
            return broken;

        // The recorded spec and the desired state of a resource outside Git have no labels.
        var metadata = ((live is null ? null : LiveRelatedResources.Read(live)) ?? desired.Value).Metadata;
        return PolicyChecks.ToBlock(
            ExceptExisting(
                desired.IsUnmanaged ? desired.Value with { Metadata = metadata } : desired.Value,
                accepted is null ? null : accepted with { Metadata = metadata },
                resource => PolicyChecks.Evaluate(resource, related, time)
            )
        );
    }

    /// <summary>Returns whether a manifest would be denied as a new resource.</summary>
    public static bool HasViolations(DesiredResource desired, IRelatedResources related, DateTimeOffset time) =>
        FindAll(desired.Value, related, time).Count > 0;

    /// <summary>Returns whether another field manager has added a violation to an applied manifest.</summary>
    public static bool HasAddedViolations(
        DesiredResource desired,
        KubeObject live,
        IRelatedResources related,
        DateTimeOffset time
    ) =>
        LiveRelatedResources.Read(live) is { } found
        && ExceptExisting(found with { Metadata = desired.Value.Metadata }, desired.Value, resource =>
            FindAll(resource, related, time)
        ).Count > 0;

    /// <summary>Returns only the parent of a resource, so that a check costs the same on a large platform.</summary>
    public static IRelatedResources ParentOnly(DesiredResource desired, IRelatedResources related) =>
        ResourceKinds.ParentOf(desired.Manifest) is { } key && related.Find(key) is { } parent
            ? new RelatedResourceSet([parent], isComplete: false)
            : NoRelatedResources.Instance;

    /// <summary>Returns whether a change recreates a resource that was deleted before it had that manifest.</summary>
    internal static bool RecreatesUnchecked(Change change, ObservedState observed) =>
        change.Desired is { } desired
        && observed.Deleted.GetValueOrDefault(desired.Manifest.Key)?.Accepted?.Covers(desired) == false
        && observed.Find(desired.Manifest.Key) is null;

    internal static List<Violation> FindDenials(Resource resource, IRelatedResources related, bool isLive = false) =>
        [.. RuleSet.Validate(new RuleInput(null, resource, related) { IsPlanned = true, IsLive = isLive }).Denials];

    private static List<Violation> FindAll(Resource resource, IRelatedResources related, DateTimeOffset time) =>
        [
            .. FindDenials(resource, related),
            .. PolicyChecks.Evaluate(resource, related, time).Where(PolicyChecks.IsDenial),
        ];

    private static List<Violation> ExceptExisting(
        Resource resource,
        Resource? before,
        Func<Resource, List<Violation>> find
    )
    {
        var violations = find(resource);
        var existing = violations.Count == 0 || before is null ? [] : find(before);
        return [.. Ratchet.DowngradeExisting(violations, existing).Where(found => found.Severity == Severity.Deny)];
    }
}
