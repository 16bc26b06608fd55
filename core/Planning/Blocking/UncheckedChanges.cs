using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Planning.Blocking;

/// <summary>
/// Finds the changes whose risks depend on a server that was not observed. Rating them would make every new topic a
/// data loss, and calling them safe would be a claim without evidence. Pure.
/// </summary>
public static class UncheckedChanges
{
    private const int MaxListedNames = 5;

    /// <summary>Returns one sentence for each server and cause. May be empty.</summary>
    public static IEnumerable<string> Of(Plan plan, Revision revision, ObservedState observed) =>
        FindAdoptions(plan, observed).Concat(FindNewPermissions(plan, revision, observed));

    /// <summary>
    /// Returns whether a change will be applied, and only its server can validate it. A delayed deletion
    /// counts only in the plan that schedules it, so that it does not fail the plans of later commits.
    /// </summary>
    public static bool NeedsValidation(Change change) =>
        (change.Blocked is null || OrderingBlocks.Contain(change.Blocked) || change.Delay is not null)
        && !change.IsUnmanaged
        && ResourceKinds.Get(change.Key.Kind).NeedsValidation(change);

    /// <summary>Returns one sentence for each server and kind. May be empty.</summary>
    /// <param name="changes">The changes that <see cref="NeedsValidation"/> selects, but no server has seen.</param>
    public static IEnumerable<string> DescribeUnvalidated(IEnumerable<Change> changes) =>
        from change in changes
        let parent = change.Parent
        group change.Key by (Parent: parent, change.Key.Kind) into changed
        select $"{changed.Key.Parent} may reject the change of a {changed.Key.Kind} ({List(changed)})";

    /// <summary>Returns whether a change creates a resource, or edits one of these fields of its spec.</summary>
    internal static bool SetsSpec(Change change, params string[] fields) =>
        change.Operation == ChangeOperation.Create
        || change.Deltas.Any(delta =>
            delta.Path.Split('.', '[') is ["spec", var field, ..] && fields.Contains(field, StringComparer.Ordinal)
        );

    private static IEnumerable<string> FindAdoptions(Plan plan, ObservedState observed) =>
        from change in plan.Changes
        where change is { Operation: ChangeOperation.Create, Desired.IsUnmanaged: false }
        let kind = ResourceKinds.Get(change.Key.Kind)
        where kind.AdoptionRisk is not null && !kind.IsServerObserved(change.Desired!.Manifest, observed)
        let parent = kind.ParentOf(change.Desired!.Value)
        where parent is not null && MayExist(parent, observed)
        where !Declarations.FindOthers(change.Desired!.Value, observed).Any()
        group change.Key by (Parent: parent, Kind: kind) into created
        select $"{created.Key.Parent} may already have the object of a new {created.Key.Kind.Name} "
            + $"({List(created)}), in which case {created.Key.Kind.AdoptionRisk}";

    private static IEnumerable<string> FindNewPermissions(Plan plan, Revision revision, ObservedState observed) =>
        from change in plan.Changes
        where change.Blocked is null && ResourceKinds.Get(change.Key.Kind).MustPrecedeDependents(change, observed)
        let count = revision.Resources.Values.Count(desired =>
            ResourceKinds.ParentOf(desired.Manifest) == change.Key
            && !ResourceKinds.Get(desired.Key.Kind).IsServerObserved(desired.Manifest, observed)
        )
        where count > 0
        select $"the commit changes what {change.Key} allows, so GitOpsKafka may revert the drift of "
            + Print.Count(count, "resource");

    /// <summary>A server whose pods the plan creates is empty, but an external one is not.</summary>
    private static bool MayExist(ResourceKey server, ObservedState observed) =>
        ResourceKinds.Get(server.Kind) is not IWorkloadKind || observed.Find(server) is not null;

    private static string List(IEnumerable<ResourceKey> keys) =>
        Print.List(keys.Select(key => key.Name), MaxListedNames);
}
