using GitOpsKafka.Core.Approvals;

namespace GitOpsKafka.Worker.Approvals;

/// <summary>Keeps the message of a change that waits for an approval current, because clients keep writing.</summary>
internal sealed class ApprovalLoop(UncachedObserver observer, ApprovalReporter reporter, StatusWriter status)
    : ControlLoop
{
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromMinutes(5);

    public override LoopSettings Settings { get; } =
        new(
            "update the status of",
            [.. from kind in ResourceKinds.All where kind.Deletion.Risk == RiskClass.DataLoss select kind.Type]
        );

    public override bool Selects(KubeObject live, ObservedState observed) => IsWaiting(live);

    public override bool IsTriggeredBy(KubeObject? previous, KubeObject live) =>
        previous is null || IsWaiting(previous) != IsWaiting(live);

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var key = ResourceKinds.ResourceOf(item.Live.Key);
        var isRecent = status.Now - ReportedBlock.Of(item.Live)?.Since < RefreshInterval;
        if (isRecent || await observer.GetLiveAsync(key, cancellationToken) is not { } live || !IsWaiting(live))
            return LoopResult.After(RefreshInterval);

        var needed = NeededApproval.Of(live)!;
        var block = await reporter.DescribeAsync(live, needed, cancellationToken);
        if (DeletionDelays.HasStarted(live))
            block = DeletionDelays.WithDeadline(block, live);
        var reported = ReportedBlock.Of(live)!;
        var condition = Conditions.Blocked(reported, block, live.Generation, status.Now);
        if (block != reported.Reason)
            await status.WriteBlockOrConflictAsync(live, new(condition, Removals.Of(live), needed), cancellationToken);

        await reporter.UpdateRecordAsync(live, cancellationToken);
        return LoopResult.After(RefreshInterval);
    }

    private static bool IsWaiting(KubeObject live) =>
        !live.IsTerminating
        && ReportedBlock.Of(live)?.Reason.Code == NeededApproval.Code
        && NeededApproval.Of(live) is not null;
}
