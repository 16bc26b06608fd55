using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Identity;

namespace GitOpsKafka.Core.Planning.Blocking;

/// <summary>
/// Finds the blocks that a status still reports although they are resolved, because the change was reverted or is now
/// allowed. Pure.
/// </summary>
internal static class ResolvedBlocks
{
    /// <param name="changes">All planned changes, including those in progress.</param>
    /// <returns>The resolved blocks, sorted by key.</returns>
    public static ImmutableArray<ReportedBlock> Of(
        LiveInventory inventory,
        Revision revision,
        ObservedState observed,
        PlanPolicy policy,
        ImmutableArray<Change> changes
    )
    {
        // A resource yields until it is deleted. Otherwise it would briefly take its name back from its successor.
        var blocked = changes
            .Where(change => change.Blocked is not null || Handovers.IsHandover(change))
            .Select(change => change.Key)
            .ToHashSet();
        // A deletion waits for the end of every block, except that of its delay, which has the deadline.
        var deleted = changes
            .Where(change => change.Operation == ChangeOperation.Delete)
            .Select(change => change.Key)
            .ToHashSet();
        var approved = changes
            .Where(change => change.Approval is not null)
            .DistinctBy(change => change.Key)
            .ToDictionary(change => change.Key, change => change.Approval);
        return
        [
            .. inventory
                .Blocks.Where(reported => !blocked.Contains(reported.Key))
                .Select(reported => reported with { Approval = approved.GetValueOrDefault(reported.Key) })
                .Where(reported => reported.Reason.Code != DeletionDelays.Due || !deleted.Contains(reported.Key))
                .Where(reported =>
                    observed.Find(reported.Key) is { IsTerminating: false } live
                    && IsCoveredByPlan(live, revision, observed.Others, policy)
                    && (deleted.Contains(reported.Key) || !MayStillApply(reported, live, observed))
                )
                .OrderBy(reported => reported.Key),
        ];
    }

    /// <summary>
    /// Returns whether this plan is responsible for the resource. If another source owns the resource or is about to
    /// adopt it, the plan of that source is responsible.
    /// </summary>
    private static bool IsCoveredByPlan(
        KubeObject live,
        Revision revision,
        OtherSources otherSources,
        PlanPolicy policy
    ) =>
        ResourceKinds.ResourceOf(live.Key) is var key
        && (
            revision.Resources.ContainsKey(key)
            || (
                UnmanagedResources.IsUnmanaged(live)
                    ? policy.ReconcileUnmanaged && !otherSources.Contain(key)
                    : live.Label(MetadataKeys.Source) == revision.Commit.SourceLabel
            )
        );

    /// <summary>Returns whether the block may still apply even though the current plan does not contain it.</summary>
    private static bool MayStillApply(ReportedBlock reported, KubeObject live, ObservedState observed)
    {
        var kind = ResourceKinds.Get(reported.Key.Kind);
        var needed = NeededApproval.Of(live);
        if (needed is not null && reported.Approval?.Covers(needed.Result) == true)
            return false;
        // The write that waits for an approval is planned only with a view of the server.
        if (needed is { ManifestHash: { } hash } && reported.Reason.Code == NeededApproval.Code)
            return hash == live.Annotation(MetadataKeys.DesiredHash) && !kind.IsServerObserved(live, observed);

        return reported.Reason.Code is PolicyGate.Paused or PolicyGate.DriftReportOnly
            ? !kind.IsServerObserved(live, observed)
            : kind.MayStillBeBlocked(reported.Reason, live, observed);
    }
}
