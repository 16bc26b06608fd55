using GitOpsKafka.Platform.Identity;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Policies;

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
        var removals = new GuardRemovals(revision, observed, planned);
        return planned.Select(change =>
            blocks.GetValueOrDefault(change.Key) is { } block ? change with { Blocked = block } : removals.Apply(change)
        );
    }

    private Change Check(Change change)
    {
        var live = observed.Find(ResourceKinds.ObjectOf(change.Key));

        // The status is the only record of a block whose policy was removed without a plan, or by an earlier release.
        var kept = live is not null && DataLossGuard.IsBlocked(live) ? CheckLoss(change, live) : null;
        var block = kept ?? change.Blocked ?? CheckRules(change, live) ?? CheckLoss(change, live);
        if (block is not null)
            return block == change.Blocked ? change : change with { Blocked = block };
        return change.Desired is not null && (FindGuard(change) ?? FindUnknownGuard(change)) is { } guard
            ? change with
            {
                Guard = guard,
            }
            : change;
    }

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

    /// <summary>Returns why a change needs an acknowledgement, or null if it needs none.</summary>
    public BlockReason? CheckLoss(Change change, KubeObject? live) =>
        CheckGuards(findGuard => CheckLoss(change, live, findGuard));

    /// <summary>A block of the guard outlasts its policy, so one for an unknown guard gets another reason.</summary>
    private BlockReason? CheckGuards(Func<Func<Change, string?>, BlockReason?> check) =>
        check(FindGuard)
        ?? (check(FindUnknownGuard) is { } block ? block with { Code = UnknownHeads.SourceUnread } : null);

    private BlockReason? CheckLoss(Change change, KubeObject? live, Func<Change, string?> findGuard)
    {
        if (!AppliesNewManifest(change, observed))
        {
            return DataLossGuard.CheckPropagatedDeletion(change, live, findGuard)
                ?? DataLossGuard.CheckPendingWrite(change, live, findGuard);
        }

        var isObserved = new ObserveMode(revision, observed).IsActiveFor(change.Desired!);
        var hazards =
            isObserved || change.Blocked is not null ? change.Hazards.Concat(RateManifest(change)) : change.Hazards;
        if (live is null && change is { Operation: ChangeOperation.Create, IsUnmanaged: false })
            hazards = hazards.Concat(
                ResourceKinds.Get(change.Key.Kind).RateRecreation(change.Desired!.Value, observed)
            );
        return hazards.LastOrDefault(hazard => hazard.Risk == RiskClass.DataLoss) is { } loss
            ? DataLossGuard.CheckUpdate(change, loss, live, FindPredecessor(change), isObserved, findGuard)
            : null;
    }

    /// <summary>
    /// Rates an edit that has no effects in Kafka to show its risk, because it is blocked or the mode is Observe. In
    /// that mode, its request can wait until the mode is Manage, while the status still marks the object as adopted.
    /// </summary>
    private IEnumerable<Hazard> RateManifest(Change change) =>
        ManifestRisks.FindPreviousVersion(change, observed) is { } live
        && LiveRelatedResources.Read(live) is { } previous
            ? ManifestRisks.Between(previous, change.Desired!.Value, _committed)
            : [];

    /// <summary>Returns why a resource that a commit has removed must not be deleted, or null if it may be.</summary>
    public BlockReason? CheckPruning(Change deletion) =>
        CheckGuards(findGuard =>
            DataLossGuard.CheckPruning(
                deletion,
                observed.Find(ResourceKinds.ObjectOf(deletion.Key))!,
                revision,
                findGuard
            )
        );

    /// <summary>
    /// Returns the block of a deletion that the guard has blocked before. Another reason must not replace it in the
    /// status, which is its only record after the policy is gone.
    /// </summary>
    public BlockReason? KeepPruningBlock(Change deletion) =>
        DataLossGuard.IsBlocked(observed.Find(ResourceKinds.ObjectOf(deletion.Key))!) ? CheckPruning(deletion) : null;

    /// <summary>A renamed manifest keeps the acknowledgement of an earlier change.</summary>
    private KubeObject? FindPredecessor(Change change) =>
        Declarations.FindOthers(change.Desired!.Value, observed).FirstOrDefault() is { } other
            ? observed.Find(ResourceKinds.ObjectOf(other.Key))
            : null;

    /// <summary>
    /// The live policies count too, so that one commit cannot both remove the guard and lose data. So do those of the
    /// other sources, because an edit with kubectl can remove the guard from their resource until it is reverted.
    /// </summary>
    /// <returns>The value of <see cref="Change.Guard"/>.</returns>
    private string? FindGuard(Change change)
    {
        var live = new LiveRelatedResources(observed);
        return FindGuard(change, live)
            ?? FindGuard(change, _committed)
            ?? observed
                .Others.Revisions.Select(other =>
                    FindGuard(change, new OverlaidResources(live, new CommittedResources(other)))
                )
                .FirstOrDefault(guard => guard is not null);
    }

    private static string? FindGuard(Change change, IRelatedResources related) =>
        (related.Find(change.Key) ?? change.Desired?.Value) is { } resource
            ? DataLossGuard.FindEnforcing(resource, related)?.Attribution
            : null;

    /// <summary>
    /// If an ancestor has drifted, only its source shows whether Git declares a guard. That source may be unread, or
    /// belong to another reconciler.
    /// </summary>
    private string? FindUnknownGuard(Change change)
    {
        var live = new LiveRelatedResources(observed);
        if ((live.Find(change.Key) ?? change.Desired?.Value) is not { } resource)
            return null;

        for (
            var owner = live.FindParent<Resource>(resource);
            owner is not null;
            owner = live.FindParent<Resource>(owner)
        )
        {
            var label = owner.Metadata.Labels.GetValueOrDefault(MetadataKeys.Source);
            var stored = observed.Find(ResourceKinds.ObjectOf(owner.Key))!;
            if (
                label is not null
                && !observed.Others.Revisions.Prepend(revision).Any(source => source.Commit.SourceLabel == label)
                && Acceptance.Of(stored).FindVersion(stored) is null
            )
                return $"{owner.Key} may have a guard in Git, because it differs from its last applied manifest and its "
                    + $"source is unread; if that source is gone, remove the label {MetadataKeys.Source}";
        }

        return null;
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
