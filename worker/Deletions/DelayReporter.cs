using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Deletions;

/// <summary>Records the deadline of a delayed deletion on its resource, and describes it. Thread-safe.</summary>
internal sealed class DelayReporter(
    IKubernetesApi kubernetes,
    OperationRecorder records,
    IEnumerable<IClientReader> clients,
    TimeProvider time
)
{
    /// <summary>
    /// Starts, keeps or ends the delay before a block is reported. The deadline survives other blocks of the same
    /// deletion, and nothing else.
    /// </summary>
    /// <returns>
    /// The resource afterward, the block to report, and the delay that runs, if any. A new delay has no start yet. An
    /// outdated event has no block.
    /// </returns>
    public async Task<(KubeObject Live, BlockReason? Block, RemovalStatus? Delay)> PrepareAsync(
        KubeObject live,
        PlatformEvent.ChangeBlocked blocked,
        CancellationToken cancellationToken
    )
    {
        // A canceled deletion must not get a new deadline if the other resource turns out to be on another server.
        var isCanceled = DeletionDelays.IsCanceled(live);
        var isBackInGit =
            blocked.Operation != ChangeOperation.Delete
            || blocked.IsHandover == true
            || blocked.Reason.Code == OrderingBlocks.HandoverPending
            || (blocked.Reason.Code == Handovers.StillWanted && !isCanceled);
        var hasStarted = DeletionDelays.HasStarted(live);
        var removal = Removals.Of(live);
        if (blocked.Reason.Code != DeletionDelays.Reason)
        {
            // The block may have been planned before the delay was reported, and must not hide it.
            return hasStarted && !isBackInGit
                ? (live, DeletionDelays.WithDeadline(blocked.Reason, live), removal)
                : (await CancelAsync(live, cancellationToken), blocked.Reason, null);
        }

        // An event that is delivered again, or that was planned before a cancellation, must not replace the record.
        var isReplaced = blocked.ReplacedDeadline == (live.Annotation(MetadataKeys.DeleteAt) ?? "");
        var isResumed = isCanceled && isReplaced && blocked.DelaySeconds == 0;
        var isMoved =
            blocked.DelaySeconds == 0
                ? !isCanceled && !(DeletionDelays.DeadlineOf(live) <= time.GetUtcNow())
                : isReplaced && !DeletionDelays.HasNoEnd(live);
        // The start identifies the request, and a cancellation is final for it.
        var delay = removal is { Delayed: true } && !isResumed ? removal : new RemovalStatus();
        if (blocked.DelaySeconds is { } seconds && (!hasStarted || isResumed || isMoved))
        {
            var deadline = DeletionDelays.Format(NextDeadline(live, seconds));
            live = await SetDeadlineAsync(live, deadline, cancellationToken);
            delay = delay with { NotBefore = DeletionDelays.ParseDeadline(deadline) };
        }
        else if (!hasStarted)
        {
            return (live, null, null);
        }

        return (live, await DescribeAsync(live, delay, cancellationToken), delay);
    }

    /// <summary>Returns the state that is written with the condition of a blocked deletion.</summary>
    public async Task<RemovalStatus> RecordOfAsync(
        KubeObject live,
        Condition block,
        RemovalStatus? delay,
        CancellationToken cancellationToken
    ) =>
        new()
        {
            Reason = block.Reason,
            Since = block.LastTransitionTime,
            Delayed = delay is null ? null : true,
            NotBefore = delay?.NotBefore,
            Hold = delay?.Hold,
            ObjectId = delay is null ? null : await FindObjectIdAsync(live, cancellationToken),
        };

    /// <summary>Ends the delay, if the resource has one.</summary>
    /// <returns>The resource afterward.</returns>
    public async Task<KubeObject> CancelAsync(KubeObject live, CancellationToken cancellationToken)
    {
        if (live.Annotation(MetadataKeys.DeleteAt) is null)
            return live;
        return await SetDeadlineAsync(live, null, cancellationToken);
    }

    /// <summary>Returns the block that the status of a resource with a deadline must report now.</summary>
    public async Task<BlockReason> DescribeAsync(
        KubeObject live,
        RemovalStatus delay,
        CancellationToken cancellationToken
    )
    {
        var kind = ResourceKinds.Get(live.Key.Type.Kind);
        var noun = kind.Deletion.Destroys!.Noun;
        var command = $"{NeededApproval.CommandFor(ResourceKinds.ResourceOf(live.Key))} --now";
        if (delay.Hold == DelayHold.Canceled)
            return Keep($"its deletion was canceled; restore its manifest; to delete it now, run: {command}");
        if (delay.Hold == DelayHold.RecordInvalid)
        {
            var record = DelayedDeletionOperation.Instance.FindInvalidRecord(live, records.Cached)?.ToString();
            return Keep(
                $"{record ?? "one of its records"} has no valid status, and may have been canceled; "
                    + "restore its manifest, or delete that record to start the delay again"
            );
        }

        if (delay.Hold == DelayHold.Unrecorded)
            return Keep("the worker cannot store its KafkaOperation; check the roles and the quota for that kind");
        if (DeletionDelays.DeadlineOf(live, delay.NotBefore) is not { } deadline)
        {
            return Keep(
                $"the annotation {MetadataKeys.DeleteAt} is not a time between status.removal.notBefore and the year "
                    + $"9999, in the format 2027-01-31T09:30:00Z; to delete it now, run: {command}"
            );
        }

        if (deadline <= time.GetUtcNow())
            return new BlockReason(DeletionDelays.Due, $"the delay is over, so the {noun} is being deleted");
        var usage = ReaderOf(live) is { } found
            ? await found.DescribeAsync(live, cancellationToken)
            : "it is unchanged until then";
        return new BlockReason(
            DeletionDelays.Reason,
            $"the {noun} will be deleted at {DeletionDelays.Format(deadline)}; {usage}; "
                + $"to keep it, restore its manifest; to delete it now, run: {command}"
        );

        BlockReason Keep(string cause) => new(DeletionDelays.Reason, $"the {noun} is kept, because {cause}");
    }

    /// <summary>
    /// The annotation has whole seconds, and the delay must not be shorter than requested. A deadline that starts again
    /// keeps its postponement, but always changes, because the reconciler must see it arrive.
    /// </summary>
    private DateTimeOffset NextDeadline(KubeObject live, long seconds)
    {
        var now = time.GetUtcNow();
        if (seconds == 0)
            return now;
        var recorded = DeletionDelays.HasStarted(live) ? DeletionDelays.DeadlineOf(live) : null;
        return (recorded > now.AddSeconds(seconds) ? recorded.Value : now.AddSeconds(seconds)).AddSeconds(1);
    }

    /// <summary>Returns the recorded ID of the object, or else its present one, or null if it is unknown.</summary>
    private async Task<string?> FindObjectIdAsync(KubeObject live, CancellationToken cancellationToken) =>
        Removals.Of(live)?.ObjectId
        ?? (ReaderOf(live) is { } reader ? await reader.ReadIdAsync(live, cancellationToken) : null);

    private Task<KubeObject> SetDeadlineAsync(KubeObject live, string? value, CancellationToken cancellationToken) =>
        kubernetes.ApplyAsync(
            live.ToAnnotationPatch(MetadataKeys.DeleteAt, value),
            ApplyOptions.WorkerPatch,
            cancellationToken
        );

    private IClientReader? ReaderOf(KubeObject live) =>
        clients.FirstOrDefault(reader => reader.Kind == live.Key.Type.Kind);
}
