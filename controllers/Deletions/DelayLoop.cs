using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Platform.Approvals;
using GitOpsKafka.Platform.Kinds;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Deletions;

/// <summary>
/// Keeps the record and the status of each delayed deletion current, and reports a cancellation or that the deadline has
/// passed. It deletes nothing: the reconciler sees the new reason, confirms the deletion with Git and requests it.
/// </summary>
internal sealed class DelayLoop(
    UncachedObserver observer,
    DelayReporter delays,
    DelayRecorder records,
    StatusWriter status
) : ControlLoop
{
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromMinutes(1);

    private static IEnumerable<KindDefinition> Kinds =>
        ResourceKinds.All.Where(kind => kind.Deletion.Destroys is { CanBeDelayed: true });

    /// <summary>The refreshes start together, so that the topics of a cluster share a request for its groups.</summary>
    public override LoopSettings Settings { get; } =
        new("update the status of", [.. Kinds.Select(kind => kind.Type)]) { Debounce = TimeSpan.FromSeconds(1) };

    public override bool Selects(KubeObject live, ObservedState observed) =>
        !live.IsTerminating && (DeletionDelays.IsReported(live) || DeletionDelays.HasStarted(live));

    public override bool IsTriggeredBy(KubeObject? previous, KubeObject live) =>
        previous is null
        || previous.Annotation(MetadataKeys.DeleteAt) != live.Annotation(MetadataKeys.DeleteAt)
        || DeletionDelays.IsReported(previous) != DeletionDelays.IsReported(live)
        || Removals.Of(previous)?.Hold != Removals.Of(live)?.Hold;

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var (cached, hold) = await records.UpdateAsync(item.Live, blocked: null, cancellationToken);
        var isHoldReported = hold == Removals.Of(cached)?.Hold;
        var isOnlyDelayed = DeletionDelays.IsReported(cached);
        if (!isOnlyDelayed && isHoldReported)
            return LoopResult.After(RefreshInterval);

        var block = isOnlyDelayed
            ? await delays.DescribeAsync(cached, hold, cancellationToken)
            : Removals.BlockOf(cached)!.Reason;
        var isCurrent =
            isHoldReported
            && block == ReportedBlock.Of(cached)?.Reason
            && Removals.Of(cached) is { } removal
            && removal.Reason == block.Code
            && removal.ObjectId == await delays.FindObjectIdAsync(cached, cancellationToken);
        if (!isCurrent && !await TryReportAsync(cached, block, hold, cancellationToken))
            return LoopResult.Retry;
        var now = status.Now;
        var refreshAt = now + RefreshInterval - TimeSpan.FromTicks(now.UtcTicks % RefreshInterval.Ticks);
        var deadline = block.Code == DeletionDelays.Reason && hold is null ? DeletionDelays.DeadlineOf(cached) : null;
        var delay = (deadline < refreshAt ? deadline.Value : refreshAt) - now;
        return delay > TimeSpan.Zero ? LoopResult.After(delay) : LoopResult.Retry;
    }

    /// <summary>Writes with a precondition, because a revert may end the block at the same time.</summary>
    /// <returns>False if the deadline or the block has changed since the cached resource.</returns>
    private async Task<bool> TryReportAsync(
        KubeObject cached,
        BlockReason block,
        DelayHold? hold,
        CancellationToken cancellationToken
    )
    {
        if (
            await observer.GetLiveAsync(ResourceKinds.ResourceOf(cached.Key), cancellationToken) is not { } live
            || Removals.BlockOf(live) != Removals.BlockOf(cached)
            || live.Annotation(MetadataKeys.DeleteAt) != cached.Annotation(MetadataKeys.DeleteAt)
        )
            return false;
        var condition = Conditions.Blocked(Removals.BlockOf(live), block, live.Generation, status.Now);
        var removal = await delays.RecordOfAsync(live, condition, isDelayed: true, hold, cancellationToken);
        var needed = DeletionDelays.IsReported(live) ? null : NeededApproval.Of(live);
        await status.WriteBlockOrConflictAsync(live, new(condition, removal, needed), cancellationToken);
        return true;
    }
}
