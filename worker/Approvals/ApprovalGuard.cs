using GitOpsKafka.Core.Approvals;

namespace GitOpsKafka.Worker.Approvals;

/// <summary>
/// Checks a loss that a worker has found just before its write. The planner may not have seen Kafka, or only an earlier
/// state of it, so the risks in the request prove nothing. Thread-safe.
/// </summary>
internal sealed class ApprovalGuard(UncachedObserver observer, ApprovalReporter reporter, StatusWriter status)
{
    /// <summary>Reports a missing approval in the status, where the reconciler finds it.</summary>
    /// <returns>Why the write must not be sent, or null if it may be.</returns>
    public async Task<BlockReason?> CheckAsync(
        ChangeRun run,
        NeededApproval needed,
        CancellationToken cancellationToken
    )
    {
        if (run.IsApproved(needed.Result))
            return null;
        var cluster = ResourceKinds.ParentOf(run.Desired.Manifest) ?? run.Desired.Key;
        if (
            ThrowawayClusters.AppliesTo(run.Desired.Key)
            && ThrowawayClusters.AllowsLoss(await observer.GetLiveAsync(cluster, cancellationToken))
        )
            return null;
        if (await observer.GetLiveAsync(run.Desired.Key, cancellationToken) is not { } live)
            return needed.ToCreationBlock(status.Now, run.Desired.Manifest.Annotation(MetadataKeys.Approve));

        var block = await reporter.DescribeAsync(live, needed, cancellationToken);
        var cause = run.Request.Cause;
        var condition = Conditions.Blocked(Removals.BlockOf(live), block, live.Generation, status.Now);
        var waiting = needed with { Commit = cause.IsCausedByCommit ? cause.Commit.Sha : null };
        var written = await status.WriteBlockAsync(live, new BlockStatus(condition, null, waiting), cancellationToken);
        await reporter.UpdateRecordAsync(written, cancellationToken);
        return block;
    }
}
