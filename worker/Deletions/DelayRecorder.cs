using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Deletions;

/// <summary>
/// Gives a delayed deletion its record, and lets it start only from that record. Each method does nothing for a resource
/// without a delay. Thread-safe. See decision 0068.
/// </summary>
internal sealed class DelayRecorder(
    OperationRecorder records,
    IKubernetesApi kubernetes,
    TimeProvider time,
    ILogger<DelayRecorder> logger
)
{
    /// <summary>The time within which a worker stores the record of a new deadline.</summary>
    private static readonly TimeSpan RecordingTime = TimeSpan.FromMinutes(1);

    private static DelayedDeletionOperation Type => DelayedDeletionOperation.Instance;

    /// <summary>Brings the records up to date with the deadline. It starts the delay again if its record is lost.</summary>
    /// <param name="blocked">The event that the status has just reported; null for a periodic update.</param>
    /// <returns>The resource afterward, and why its records keep the object.</returns>
    public async Task<(KubeObject Live, DelayHold? Hold)> UpdateAsync(
        KubeObject live,
        PlatformEvent.ChangeBlocked? blocked,
        CancellationToken cancellationToken
    )
    {
        if (!DeletionDelays.HasStarted(live))
            return (live, null);
        var observed = records.Cached;
        var request = Type.RequestOf(live);
        var record = request.FindRecord(observed);
        if (!IsCurrent(record, live) && Type.FindInvalidRecord(live, observed) is not null)
            return (live, DelayHold.RecordInvalid);
        // An invalid time requests nothing, so the loop of the record withdraws it.
        if (DeletionDelays.DeadlineOf(live) is not { } deadline)
        {
            var isCanceled = IsStopped(record) || DeletionDelays.IsCanceled(live) || Type.IsCanceled(live, observed);
            return (live, isCanceled ? DelayHold.Canceled : null);
        }

        // The missing record may have been canceled, so the deadline of a new one must not surprise anyone.
        var hold = Removals.Of(live)!.Hold;
        var wasHeld = hold is DelayHold.Canceled or DelayHold.RecordInvalid;
        var now = time.GetUtcNow();
        var hasPassed = deadline <= now && blocked is not { Reason.Code: DeletionDelays.Reason, DelaySeconds: 0 };
        var isOverdue =
            hold is null
            && blocked?.DelaySeconds is null
            && now - Type.FindUnrecordedSince(live, observed) >= RecordingTime;
        if (
            (wasHeld || hasPassed || isOverdue)
            && !IsCurrent(record, live)
            && !IsCurrent(await ReadAsync(request, cancellationToken), live)
        )
        {
            // An approval may have ended the delay just now.
            if (!wasHeld && !isOverdue && now - deadline < RecordingTime)
                return (live, null);
            var restarted = DeletionDelays.Format(now + DeletionDelays.LengthToRepeat(live, observed));
            // The write must not overwrite a postponement.
            var patch = Preconditions.Require(live.ToAnnotationPatch(MetadataKeys.DeleteAt, restarted), live);
            live = await kubernetes.ApplyAsync(patch, ApplyOptions.WorkerPatch, cancellationToken);
        }

        if (blocked is not null)
            observed = observed.WithView(request.Resource, blocked.Cause);
        var unfinished = await records.UpdateAsync(Type, live, observed, cancellationToken);
        if (record is not { IsFinal: true })
            record = unfinished.Find(request.Identifies) ?? await ReadAsync(request, cancellationToken);
        if (IsStopped(record))
            return (live, DelayHold.Canceled);
        return (live, IsCurrent(record, live) ? null : DelayHold.Unrecorded);
    }

    /// <summary>Returns whether a deletion has no delay, or a stored record that allows it now.</summary>
    public async Task<bool> IsDueAsync(KubeObject live, CancellationToken cancellationToken) =>
        !DeletionDelays.HasStarted(live)
        || live.IsTerminating
        || IsDue(await ReadAsync(Type.RequestOf(live), cancellationToken), live);

    /// <summary>Marks the record as running. It precedes the last check before a destructive write.</summary>
    /// <returns>False unless <see cref="IsDueAsync"/> is true.</returns>
    /// <exception cref="KubernetesApiException">A conflict shows that the record may have been canceled just now.</exception>
    public async Task<bool> TryStartAsync(KubeObject live, CancellationToken cancellationToken)
    {
        if (!DeletionDelays.HasStarted(live))
            return true;
        var record = await ReadAsync(Type.RequestOf(live), cancellationToken);
        if (live.IsTerminating)
        {
            if (record is { IsWaiting: true })
                await ReportAsync(record, state: null, cancellationToken);
            return true;
        }

        if (record is null || !IsDue(record, live))
            return false;
        if (record.IsWaiting)
            await records.Track(record).MarkRunningAsync(state: null, cancellationToken);
        return true;
    }

    /// <summary>Follows the deletion in the server, because no worker could find the result once the resource is gone.</summary>
    public async Task CompleteAsync(KubeObject live, CancellationToken cancellationToken)
    {
        if (
            DeletionDelays.HasStarted(live)
            && await ReadAsync(Type.RequestOf(live), cancellationToken) is { IsFinished: false } record
            && (record.IsRunning || live.IsTerminating)
        )
            await ReportAsync(record, DelayedDeletionOperation.LastStep, cancellationToken);
    }

    /// <summary>Returns whether the latest record continues or concludes the request, so that it needs no new one.</summary>
    private static bool IsCurrent(KafkaOperation? record, KubeObject live) =>
        record is { IsFinal: true } || (record is { IsFinished: false } && record.ResourceUid == live.Uid);

    private static bool IsStopped(KafkaOperation? record) =>
        record is { IsFinal: true } or { IsFinished: false, IsCancelRequested: true };

    private bool IsDue(KafkaOperation? record, KubeObject live) =>
        record is { IsFinished: false, IsCancelRequested: false }
        && record.ResourceUid == live.Uid
        && Type.ParametersOf(record).Deadline <= time.GetUtcNow();

    private async Task<KafkaOperation?> ReadAsync(OperationRequest request, CancellationToken cancellationToken) =>
        await records.ReadLatestAsync(request, cancellationToken) is { } latest ? KafkaOperation.Read(latest) : null;

    /// <summary>Stores the progress of a deletion that nothing can stop any longer, so a rejection must not block it.</summary>
    private async Task ReportAsync(KafkaOperation record, object? state, CancellationToken cancellationToken)
    {
        try
        {
            await records.Track(record).MarkRunningAsync(state, cancellationToken);
        }
        catch (KubernetesApiException rejection) when (rejection.IsRejection)
        {
            logger.ProgressNotRecorded(rejection, record.Resource);
        }
    }
}
