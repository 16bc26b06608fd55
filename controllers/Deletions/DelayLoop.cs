using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Platform.Kinds;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Deletions;

/// <summary>
/// Keeps the record and the message of each delayed deletion current, and reports when its deadline has passed. It
/// deletes nothing: the reconciler sees the new reason, confirms the deletion with Git and requests it.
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
        || DeletionDelays.IsReported(previous) != DeletionDelays.IsReported(live);

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var cached = item.Live;
        if (!await records.UpdateAsync(cached, cause: null, cancellationToken) || !DeletionDelays.IsReported(cached))
            return LoopResult.After(RefreshInterval);

        var block = await delays.DescribeAsync(cached, cancellationToken);
        var isCurrent =
            block == ReportedBlock.Of(cached)?.Reason
            && Removals.Of(cached) is { } removal
            && removal.Reason == block.Code
            && removal.ObjectId == await delays.FindObjectIdAsync(cached, cancellationToken);
        if (!isCurrent && !await TryReportAsync(cached, block, cancellationToken))
            return LoopResult.Retry;
        var now = status.Now;
        var refreshAt = now + RefreshInterval - TimeSpan.FromTicks(now.UtcTicks % RefreshInterval.Ticks);
        var deadline = block.Code == DeletionDelays.Reason ? DeletionDelays.DeadlineOf(cached) : null;
        var delay = (deadline < refreshAt ? deadline.Value : refreshAt) - now;
        return delay > TimeSpan.Zero ? LoopResult.After(delay) : LoopResult.Retry;
    }

    /// <summary>Writes with a precondition, because a revert may end the block at the same time.</summary>
    /// <returns>False if the deadline or the block has changed since the cached resource.</returns>
    private async Task<bool> TryReportAsync(KubeObject cached, BlockReason block, CancellationToken cancellationToken)
    {
        if (
            await observer.GetLiveAsync(ResourceKinds.ResourceOf(cached.Key), cancellationToken) is not { } live
            || !DeletionDelays.IsReported(live)
            || live.Annotation(MetadataKeys.DeleteAt) != cached.Annotation(MetadataKeys.DeleteAt)
        )
            return false;
        var condition = Conditions.Blocked(Removals.BlockOf(live), block, live.Generation, status.Now);
        var removal = await delays.RecordOfAsync(live, condition, isDelayed: true, cancellationToken);
        await status.WriteBlockOrConflictAsync(live, new(condition, removal, null), cancellationToken);
        return true;
    }
}
