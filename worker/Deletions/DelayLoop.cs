using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Worker.Deletions;

/// <summary>
/// Keeps the record and the status of each delayed deletion current, and reports a cancellation or that the deadline has
/// passed. It deletes nothing: the reconciler sees the new reason, confirms the deletion with Git and requests it.
/// </summary>
internal sealed class DelayLoop(DelayReporter delays, DelayRecorder records, StatusWriter status) : ControlLoop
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
        var (live, hold) = await records.UpdateAsync(item.Live, blocked: null, cancellationToken);
        var isOnlyDelayed = DeletionDelays.IsReported(live);
        var notBefore = Removals.Of(live)?.NotBefore ?? DeletionDelays.DeadlineOf(live);
        if (!isOnlyDelayed && hold == Removals.Of(live)?.Hold && notBefore == Removals.Of(live)?.NotBefore)
            return LoopResult.After(RefreshInterval);

        var reported = Removals.BlockOf(live)!;
        var current = new RemovalStatus { Hold = hold, NotBefore = notBefore };
        var block = isOnlyDelayed ? await delays.DescribeAsync(live, current, cancellationToken) : reported.Reason;
        var condition = Conditions.Blocked(reported, block, live.Generation, status.Now);
        var removal = await delays.RecordOfAsync(live, condition, current, cancellationToken);
        if (block != ReportedBlock.Of(live)?.Reason || removal != Removals.Of(live))
        {
            // A revert or a postponement at the same time causes a conflict.
            var needed = isOnlyDelayed ? null : NeededApproval.Of(live);
            await status.WriteBlockOrConflictAsync(live, new(condition, removal, needed), cancellationToken);
        }

        var now = status.Now;
        var refreshAt = now + RefreshInterval - TimeSpan.FromTicks(now.UtcTicks % RefreshInterval.Ticks);
        var deadline = block.Code == DeletionDelays.Reason && hold is null ? DeletionDelays.DeadlineOf(live) : null;
        var delay = (deadline < refreshAt ? deadline.Value : refreshAt) - now;
        return delay > TimeSpan.Zero ? LoopResult.After(delay) : LoopResult.Retry;
    }
}
