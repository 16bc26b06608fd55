namespace GitOpsKafka.Core.Policies;

/// <summary>Blocks the changes of a full plan that a policy does not allow. Pure.</summary>
internal sealed class PolicyPlanning(Revision revision, ObservedState observed)
{
    /// <summary>The policies that count are those that the commit gives a parent, if it contains that parent.</summary>
    private readonly OverlaidResources _committed = new(
        new LiveRelatedResources(observed),
        new CommittedResources(revision)
    );

    /// <summary>Returns whether a change applies a manifest that no worker has applied before.</summary>
    public static bool AppliesNewManifest(Change change, ObservedState observed) =>
        change.Desired is { } desired
        && (
            change.Operation is ChangeOperation.Create or ChangeOperation.Update
            || AcceptanceChecks.RecreatesUnchecked(change, observed)
        )
        && ManifestRisks.FindApply(change) is not null
        && PolicyChecks.IsNewManifest(desired, observed.Find(desired.Manifest.Key));

    /// <summary>Returns the time at which the exceptions of a change must be valid, if the planner knows it.</summary>
    public DateTimeOffset? TimeOf(Change change) => change.IsUnmanaged ? null : revision.Commit.Time;

    public IRelatedResources Related => _committed;

    public ObservedState Observed => observed;

    /// <param name="changes">All changes of the plan, with their risks.</param>
    public IEnumerable<Change> Apply(IEnumerable<Change> changes)
    {
        var planned = changes.Select(Check).ToList();
        var blocks = ResourceKinds.All.SelectMany(kind => kind.CheckSharedLimits(planned, this)).ToDictionary();
        return planned.Select(change =>
            blocks.GetValueOrDefault(change.Key) is { } block ? change with { Blocked = block } : change
        );
    }

    private Change Check(Change change) =>
        change.Blocked is null ? change.BlockedBy(CheckRules(change, observed.Find(change.Key))) : change;

    private BlockReason? CheckRules(Change change, KubeObject? live) =>
        AppliesNewManifest(change, observed)
            ? PolicyChecks.CheckWrite(change.Desired!, live, observed, _committed, TimeOf(change))
                ?? CheckRecreation(change)
            : null;

    /// <summary>The commit may have been valid only because the deleted resource had the same violation.</summary>
    private BlockReason? CheckRecreation(Change change)
    {
        if (!AcceptanceChecks.RecreatesUnchecked(change, observed))
            return null;
        var parent = AcceptanceChecks.ParentOnly(change.Desired!, new CommittedResources(revision));
        return UnmanagedPlanning.ToBlock(AcceptanceChecks.FindDenials(change.Desired!.Value, parent));
    }

    private sealed class CommittedResources(Revision revision) : IRelatedResources
    {
        public Resource? Find(ResourceKey key) => revision.Resources.GetValueOrDefault(key)?.Value;

        public IEnumerable<Resource> OfKind(string kind, string @namespace) =>
            from desired in revision.OfKind(kind)
            where desired.Key.Namespace == @namespace
            select desired.Value;
    }
}
