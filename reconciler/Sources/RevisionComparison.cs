using GitOpsKafka.Core.Policies;
using GitOpsKafka.Reconciler.Feedback;
using GitOpsKafka.Reconciler.Loop;

namespace GitOpsKafka.Reconciler.Sources;

/// <summary>Finds the resources that are not known to match a revision, from its plan and the statuses. Pure.</summary>
/// <param name="declared">Null to treat every creation as in progress.</param>
internal sealed class RevisionComparison(
    PlannedRevision planned,
    ObservedState observed,
    DeclaredResources? declared,
    DateTimeOffset now
)
{
    private readonly ObserveMode _mode = new(planned.Revision, observed);
    private HashSet<ResourceKey>? _interrupted;

    /// <returns>Without the deletions that wait for their delay, because the commit has requested that delay.</returns>
    public Dictionary<ResourceKey, RemainingWork> FindRemaining()
    {
        var remaining = new Dictionary<ResourceKey, RemainingWork>();
        foreach (var live in ProgressAssessor.ResourcesOf(planned.Revision.Commit.Source, observed))
        {
            var key = ResourceKinds.ResourceOf(live.Key);
            // Without pruning, a resource keeps its label after its manifest is removed.
            var isCovered =
                planned.Revision.Resources.ContainsKey(key) || (live.IsTerminating && !DeletionDelays.IsReported(live));
            if (isCovered && OfStatus(live) is { } work)
                remaining[key] = work;
        }

        var unwritten = new List<Change>();
        foreach (var change in planned.Plan.Changes.Where(change => !change.IsUnmanaged))
        {
            var live = observed.Find(ResourceKinds.ObjectOf(change.Key));
            var isNew = change.Desired is null || PolicyChecks.IsNewManifest(change.Desired, live);
            if (change.IsScheduled && live is not null && DeletionDelays.HasNoEnd(live))
                remaining[change.Key] = new RemainingWork(change.Blocked!, ReasonClass.UserAction)
                {
                    IsRejected = true,
                };
            else if (change.IsScheduled)
                remaining.Remove(change.Key);
            else if (change.Blocked is { } block)
                remaining[change.Key] = OfBlock(block, live, isNew);
            else if (isNew)
                unwritten.Add(change);
            else
                remaining.TryAdd(change.Key, RemainingWork.InProgress);
        }

        AddUnwritten(unwritten, remaining);
        return remaining;
    }

    private RemainingWork OfBlock(BlockReason block, KubeObject? live, bool isNew)
    {
        var work = RemainingWork.Of(block);
        if (work.IsObstacle)
            return work with { IsRejected = true, IsFinal = isNew && work.Class == ReasonClass.UserAction };
        return live is { IsTerminating: true } ? ReportedBy(live) ?? work : work;
    }

    private RemainingWork? ReportedBy(KubeObject live)
    {
        var work = RemainingWork.ReportedBy(live);
        if (work is not { Class: ReasonClass.Progress } || work == RemainingWork.InProgress)
            return work;

        _interrupted ??= InterruptedRollouts.Find(planned.Plan.Changes, observed, now);
        return _interrupted.Contains(ResourceKinds.ResourceOf(live.Key))
            ? work with
            {
                Class = ReasonClass.Interruption,
            }
            : work;
    }

    private RemainingWork? OfStatus(KubeObject live)
    {
        if (_mode.HasOutdatedStatus(live))
            return RemainingWork.Of(
                new BlockReason(OrderingBlocks.ParentChangePending, "the switch to the mode Manage is not complete")
            );

        var work = ReportedBy(live);
        return work is { Class: ReasonClass.Interruption } && IsParentInProgress(live)
            ? work with
            {
                Class = ReasonClass.Progress,
            }
            : work;
    }

    /// <summary>The parent can belong to another source.</summary>
    private bool IsParentInProgress(KubeObject live) =>
        ResourceKinds.ParentOf(live) is { } key
        && observed.Find(ResourceKinds.ObjectOf(key)) is { } parent
        && ReportedBy(parent) is { Class: ReasonClass.Progress };

    private void AddUnwritten(List<Change> changes, Dictionary<ResourceKey, RemainingWork> remaining)
    {
        var admission = new AdmissionPreview(planned.Plan, observed, planned.Revision.Commit.Time);
        // The rules are expensive, and a denial decides nothing while another change is in progress.
        var isBusy = false;
        foreach (var change in changes)
        {
            var work = (isBusy ? null : FindDenial(change, admission)) ?? OfUnwritten(change);
            isBusy |= work.Class == ReasonClass.Progress;
            remaining[change.Key] = work;
        }
    }

    private RemainingWork? FindDenial(Change change, AdmissionPreview admission)
    {
        if (!AdmissionPreview.IsUpdateFromGit(change) && declared?.IsMissing(change.Key) != true)
            return null;
        if (admission.Of(change).FirstOrDefault(violation => violation.Severity == Severity.Deny) is not { } denial)
            return null;
        return RemainingWork.Of(new BlockReason("RulesBroken", $"{denial.Path}: {denial.Detail} ({denial.RuleId})"));
    }

    private RemainingWork OfUnwritten(Change change)
    {
        // The change may be the fix of the failure that the status reports.
        if (observed.Find(ResourceKinds.ObjectOf(change.Key)) is { } live)
            return OfStatus(live) is { IsObstacle: true } work ? work.AsPossiblyOutdated() : RemainingWork.InProgress;
        if (declared?.IsMissing(change.Key) != true)
            return RemainingWork.InProgress;
        var message = $"the resource does not exist; run: gitopskafka audit list --resource {change.Key}";
        return new RemainingWork(new BlockReason(MissingResources.NotCreated, message), ReasonClass.Interruption);
    }
}
