using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Worker.Approvals;
using GitOpsKafka.Worker.Deletions;

namespace GitOpsKafka.Worker.Runner.Reporting;

/// <summary>
/// Reports on a resource that one of its changes is blocked. It sets a condition for the duration of the block, and
/// records a Kubernetes event when the block starts, changes its reason or ends. It does not rewrite a block that is
/// already reported. It also receives the confirmations, which reach a running change in the same way. Thread-safe; the
/// caller keeps the events of one resource in order.
/// </summary>
internal sealed class BlockReporter(
    UncachedObserver observer,
    LeaderFence fence,
    DelayReporter delays,
    DelayRecorder records,
    ApprovalReporter approvals,
    StatusWriter status,
    KubernetesEventRecorder events,
    ConfirmationInbox confirmations,
    ILogger<BlockReporter> logger
)
{
    /// <param name="notification">A blocked, unblocked or confirmed event.</param>
    /// <param name="supersededToken">
    /// Canceled when a later event for the same resource is queued, because only the last one matters.
    /// </param>
    public async Task ReportAsync(
        PlatformEvent notification,
        CancellationToken supersededToken,
        CancellationToken stoppingToken
    )
    {
        if (notification is PlatformEvent.ChangeConfirmed confirmed)
        {
            confirmations.Receive(confirmed.Token);
            return;
        }

        if (
            notification is PlatformEvent.ChangeBlocked { Resource: var resource, Reason: var reason }
            && !ReportedBlock.BelongsInStatus(resource, reason)
        )
            return;
        // The new leader publishes the blocks that still apply.
        if (await fence.HasTermEndedAsync(notification, stoppingToken))
            return;
        // The end of a delay always counts, because a later removal must not inherit its deadline.
        var endsDelay = notification is PlatformEvent.ChangeUnblocked ended && DeletionDelays.IsCauseOf(ended.Reason);
        // A resource that does not exist has no status. The block then appears only in the audit log.
        if (
            await observer.GetLiveAsync(notification.About, stoppingToken) is not { } live
            || (supersededToken.IsCancellationRequested && !endsDelay)
        )
            return;
        try
        {
            if (notification is PlatformEvent.ChangeBlocked blocked)
                await ReportAsync(live, Removals.BlockOf(live), blocked, stoppingToken);
            else if (
                Removals.BlockOf(live) is { } reported
                && notification is PlatformEvent.ChangeUnblocked unblocked
                && reported.Since == unblocked.Since
            )
                await ClearAsync(live, reported, unblocked.Approval, stoppingToken);
        }
        catch (KubernetesApiException rejection) when (rejection.IsRejection)
        {
            // A retry would block the offset, and with it all other changes. The reconciler repeats the event while the
            // block lasts.
            logger.StatusUpdateFailed(rejection, $"{live}");
        }
    }

    private async Task ReportAsync(
        KubeObject live,
        ReportedBlock? reported,
        PlatformEvent.ChangeBlocked blocked,
        CancellationToken stoppingToken
    )
    {
        await approvals.RecordAsync(live, blocked.Approval, stoppingToken);
        var needed = blocked.NeededApproval;
        if (needed is not null)
            needed = needed with { Commit = blocked.Cause.IsCausedByCommit ? blocked.Cause.Commit.Sha : null };
        if (needed is not null && blocked.Reason.Code == NeededApproval.Code)
            blocked = blocked with { Reason = await approvals.DescribeAsync(live, needed, stoppingToken) };

        var wasWaiting = NeededApproval.Of(live);
        // A later block of the same wait may not know its commit.
        if (needed is { Commit: null } && wasWaiting?.ManifestHash == needed.ManifestHash)
            needed = needed with { Commit = wasWaiting?.Commit };
        (live, var block, var delay) = await delays.PrepareAsync(live, blocked, stoppingToken);
        if (block is null)
            return;

        // A new delay has its own start, which distinguishes it from every earlier removal of the resource.
        var continued = delay is { Since: null } ? null : reported;
        // The same block can follow a new generation, if this event has superseded the end of the previous block.
        var condition = Conditions.Blocked(continued, block, live.Generation, status.Now);
        var removal =
            blocked.Operation == ChangeOperation.Delete
                ? await delays.RecordOfAsync(live, condition, delay, stoppingToken)
                : null;
        var isReported =
            Conditions.Of(live).Contains(condition) && removal == Removals.Of(live) && needed == wasWaiting;
        var written = isReported
            ? live
            : await status.WriteBlockAsync(live, new BlockStatus(condition, removal, needed), stoppingToken);
        // A crash may have followed the write of the status, and only this event knows the cause.
        await records.UpdateAsync(written, blocked, stoppingToken);
        if ((needed ?? wasWaiting) is not null)
            await approvals.UpdateRecordAsync(written, stoppingToken);
        if (reported?.Reason == block)
            return;

        await events.RecordAsync(
            live,
            "ChangeBlocked",
            $"{blocked.Operation} {blocked.Cause.Origin}: {block.Explanation} [{block.Code}]",
            isWarning: true,
            stoppingToken
        );
    }

    private async Task ClearAsync(
        KubeObject live,
        ReportedBlock reported,
        GrantedApproval? granted,
        CancellationToken stoppingToken
    )
    {
        await approvals.RecordAsync(live, granted, stoppingToken);
        var cleared = await status.WriteBlockAsync(await delays.CancelAsync(live, stoppingToken), null, stoppingToken);
        if (NeededApproval.Of(live) is not null)
            await approvals.UpdateRecordAsync(cleared, stoppingToken);
        await events.RecordAsync(
            live,
            "ChangeUnblocked",
            $"the change is no longer blocked [{reported.Reason.Code}]",
            isWarning: false,
            stoppingToken
        );
    }
}
