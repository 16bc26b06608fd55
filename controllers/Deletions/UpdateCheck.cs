using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Deletions;

/// <summary>
/// Finds the reasons why Git may no longer contain a requested update. A revert sends no request if it is blocked or
/// rejected, or if it removes a manifest from a source that does not prune. Thread-safe.
/// </summary>
internal sealed class UpdateCheck(WatchCaches caches, WorkTracker workTracker, TimeProvider time)
{
    /// <summary>A write this soon after its confirmation has not waited for anything.</summary>
    private static readonly TimeSpan MaxLatency = TimeSpan.FromSeconds(1);

    /// <summary>Replaces <see cref="MaxLatency"/> if only a new request can confirm the update.</summary>
    private static readonly TimeSpan MaxRequestLatency = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan SourceTimeout = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(100);

    /// <returns>The wait for a source whose newest commit is unread or rejected; otherwise null.</returns>
    public StepResult? AwaitSource(ChangeRun run, string action)
    {
        var source = run.Request.Cause.ActiveCommit.Source;
        if (!caches.IsSynced || !IsHeadUnknown(run, Observe()))
            return null;

        run.HasAwaitedSource = true;
        return StepResult.Requeue.ForRollout(
            $"{source} to read a valid commit, because {action} cannot be undone",
            "source",
            new RolloutDeadline(SourceTimeout) { IsIntentional = true }
        );
    }

    /// <summary>Returns whether a change that followed the request is blocked. It may contain a revert.</summary>
    public bool HasNewerBlock(ChangeRun run) =>
        caches.IsSynced
        && Observe().Find(run.Resource.Key) is { } live
        && ReportedBlock.Of(live)?.Since > run.Request.PublishedAt;

    /// <returns>Null if neither the resource nor its source is known to be suspended.</returns>
    public string? DescribeIfSuspended(ChangeRun run)
    {
        // Only a worker that has just started has no caches, and the reconciler requests nothing while suspended.
        if (!caches.IsSynced)
            return null;
        var observed = new ObservedState(caches.Observe());
        return Suspension.FindSuspended(run.Desired, run.Request.Cause.ActiveCommit.Source, observed) is { } key
            ? $"{key} is suspended"
            : null;
    }

    /// <summary>
    /// Obtains an <see cref="UpdateConfirmation"/> unless the write directly follows another one. The run keeps its
    /// place in the worker meanwhile, because a new request could wait in the queue again.
    /// </summary>
    /// <returns>Null if the update may be sent now; otherwise the reason.</returns>
    public async Task<string?> ConfirmAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        if (run.Request.PublishedAt is not { } requestedAt)
            return null;
        if (run.IsSuperseded || (run.Resource.Live is { } live && ReportedBlock.Of(live)?.Since > requestedAt))
            return "the resource has a newer change";
        if ((time.GetUtcNow() - run.ConfirmedAt)?.Duration() < MaxLatency)
            return null;

        await caches.WaitForSyncAsync(cancellationToken);
        if (UpdateConfirmation.IsSupportedBy(run.Request.Cause.ActiveCommit.Source, Observe()))
            return await RequestConfirmationAsync(run, cancellationToken);

        if (run.Request.IsHeadUnknown)
            return "the newest commit of the source is unread or has errors";

        // The limit grows with each request, so a long queue or a wrong clock cannot starve an update.
        var isOld = (time.GetUtcNow() - requestedAt) / MaxRequestLatency > Math.Pow(2, run.Request.EarlierRequests);
        return run.WasDelayed || run.HasAwaitedSource || isOld
            ? "Git may have changed while the update was waiting"
            : null;
    }

    /// <summary>Obtains a new <see cref="UpdateConfirmation"/> for each attempt of a finalization.</summary>
    /// <inheritdoc cref="ConfirmAsync" path="/returns"/>
    public async Task<string?> ConfirmFinalizationAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        if (run.Request.PublishedAt is not { } requestedAt)
            return null;

        // A confirmation changes the status, which ends the next wait, so a failing write would fetch without a pause.
        if (time.GetUtcNow() - run.ConfirmedAt < MaxRequestLatency)
            await Task.Delay(MaxRequestLatency, time, cancellationToken);
        await caches.WaitForSyncAsync(cancellationToken);
        if (UpdateConfirmation.IsSupportedBy(run.Request.Cause.ActiveCommit.Source, Observe()))
            return await RequestConfirmationAsync(run, cancellationToken);

        // This limit must not grow with each request, because the reconciler repeats the request during a soak time.
        return time.GetUtcNow() - requestedAt > SourceTimeout
            ? "Git may have changed while the finalization was waiting"
            : null;
    }

    /// <summary>Returns whether a deletion from Git has waited since the last fetch that confirmed it.</summary>
    public bool NeedsConfirmation(DeleteRun run) =>
        run.Request.PublishedAt is { } requestedAt
        && !run.IsObjectDeleted
        && !run.Live.IsTerminating
        && !UnmanagedResources.IsUnmanaged(run.Live)
        && (Dependencies.IsAppliedInParent(run.Request.Resource.Kind) || run.Change.Risk >= RiskClass.DataLoss)
        && (time.GetUtcNow() - (run.FetchedAt ?? requestedAt)).Duration() > MaxRequestLatency;

    /// <summary>Obtains an <see cref="UpdateConfirmation"/> that the newest commit still lacks the resource.</summary>
    /// <returns>Null if the deletion may be sent now; otherwise the reason.</returns>
    public async Task<string?> ConfirmDeletionAsync(DeleteRun run, CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        if (UpdateConfirmation.IsSupportedBy(run.Request.Cause.ActiveCommit.Source, Observe()))
        {
            var doubt = await RequestConfirmationAsync(run, cancellationToken);
            run.FetchedAt = run.ConfirmedAt;
            return doubt;
        }

        // Each request follows a fetch. The limit grows, so a long queue or a checkpoint cannot starve a deletion.
        var age = time.GetUtcNow() - run.Request.PublishedAt.GetValueOrDefault();
        return run.HasAwaitedServer || age / MaxRequestLatency > Math.Pow(2, run.Request.EarlierRequests)
            ? "Git may have changed while the deletion was waiting"
            : null;
    }

    private async Task<string?> RequestConfirmationAsync(Run run, CancellationToken cancellationToken)
    {
        var step = UpdateConfirmation.StepAt(time.GetUtcNow());
        if (Dependencies.IsAppliedInParent(run.Request.Resource.Kind))
        {
            await run.Controller!.ReportAsync(run, new Health.Progressing("Progressing", step), cancellationToken);
            return await AwaitConfirmationAsync(run, step, cancellationToken);
        }

        // A loop writes the status of a cluster. Its controller would reword the step, or skip it after a recent one.
        var previous = workTracker.Get(run.Request.Resource);
        workTracker.Set(run.Request.Resource, new Work(step));
        try
        {
            return await AwaitConfirmationAsync(run, step, cancellationToken);
        }
        finally
        {
            workTracker.Set(run.Request.Resource, previous);
        }
    }

    private async Task<string?> AwaitConfirmationAsync(Run run, string step, CancellationToken cancellationToken)
    {
        var source = run.Request.Cause.ActiveCommit.Source;
        var start = time.GetTimestamp();
        while (time.GetElapsedTime(start) < SourceTimeout)
        {
            await Task.Delay(CheckInterval, time, cancellationToken);
            if (run.IsSuperseded)
                throw new DeletionDeniedException(
                    $"the state of {run.Request.Resource}",
                    "its resource has a newer desired state",
                    new StepResult.Done(new Outcome.Superseded(0))
                );
            if (run is ChangeRun change && DescribeIfSuspended(change) is { } suspended)
                return suspended;
            var isConfirmed = run is ChangeRun update
                ? UpdateConfirmation.IsReportedBy(source, update.Desired, step, Observe())
                : UpdateConfirmation.IsDeletionReportedBy(source, run.Request.Resource, step, Observe());
            if (isConfirmed)
            {
                run.ConfirmedAt = time.GetUtcNow();
                return null;
            }
        }

        return $"{source} has not found the update in its newest commit";
    }

    /// <summary>
    /// Without a status, only the request or a block reports the head. Nothing updates a request, so the wait for it
    /// ends, and the change is requested again.
    /// </summary>
    private bool IsHeadUnknown(ChangeRun run, ObservedState observed)
    {
        var source = run.Request.Cause.ActiveCommit.Source;
        if (UpdateConfirmation.IsSupportedBy(source, observed))
            return UnknownHeads.IsReportedBy(source, observed);
        return (run.Request.IsHeadUnknown && time.GetUtcNow() - run.StartedAt < SourceTimeout)
            || (observed.Find(run.Resource.Key) is { } live && UnknownHeads.IsCauseOf(ReportedBlock.Of(live)?.Reason));
    }

    private ObservedState Observe() => new(caches.Observe());
}
