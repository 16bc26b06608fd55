namespace GitOpsKafka.Worker.Runner.Reporting;

/// <summary>
/// Reports the progress and the outcome of a change in the audit log, in Kubernetes events, in the status and in the
/// log.
/// </summary>
internal sealed class OutcomeReporter(
    IEventPublisher publisher,
    KubernetesEventRecorder events,
    WorkTracker workTracker,
    ChangeMetrics metrics,
    TimeProvider time,
    WorkerName workerName,
    ILogger<OutcomeReporter> logger
)
{
    /// <summary>
    /// The minimum interval between status updates about a wait. The reason can change every second while replicas
    /// catch up, and each update is a write. With the poll interval of <see cref="ProgressDeadlineFactory"/> and one
    /// second for Kafka to respond, the status lags by less than 5 s.
    /// </summary>
    public static readonly TimeSpan MinReportInterval = TimeSpan.FromSeconds(2);

    private readonly System.Collections.Concurrent.ConcurrentDictionary<string, long> _startTimes = new(
        StringComparer.Ordinal
    );

    public async Task ReportStartedAsync(
        PlatformEvent.ChangeRequested request,
        int attempt,
        KubeObject? live,
        CancellationToken cancellationToken
    )
    {
        _startTimes[request.ChangeId] = time.GetTimestamp();
        logger.ChangeStarted(request.Operation, request.Resource, request.Cause.Origin);
        workTracker.Set(request.Resource, new Work($"{request.Operation} {request.Cause.Origin}"));
        await publisher.PublishAsync(
            [
                new PlatformEvent.ChangeStarted(
                    request.ChangeId,
                    request.Resource,
                    workerName.Value,
                    request.EarlierRequests + attempt
                ),
            ],
            cancellationToken
        );
        await events.RecordAsync(
            live,
            "ChangeStarted",
            $"{request.Operation} {request.Cause.Origin}",
            isWarning: false,
            cancellationToken
        );
    }

    public Task ReportProgressAsync(
        KubeObject? live,
        PlatformEvent.ChangeProgressed progress,
        CancellationToken cancellationToken
    ) => ReportProgressAsync(live, [progress], progress.Describe(), cancellationToken);

    /// <param name="progress">The events for the audit log: one, or several if one event would be too large.</param>
    /// <param name="text">The same progress as one line, for the status and the Kubernetes event.</param>
    public async Task ReportProgressAsync(
        KubeObject? live,
        IReadOnlyList<PlatformEvent.ChangeProgressed> progress,
        string text,
        CancellationToken cancellationToken
    )
    {
        workTracker.Set(progress[0].Resource, new Work(text));
        StepTrace.AddProgress(progress[0]);
        await publisher.PublishAsync(progress, cancellationToken);
        await events.RecordAsync(live, "Progressing", text, isWarning: false, cancellationToken);
    }

    /// <summary>
    /// Reports copy progress only in the audit log. The status has its own text for it, and Kubernetes would store an
    /// event for each report.
    /// </summary>
    public Task ReportCopyProgressAsync(PlatformEvent.ChangeProgressed progress, CancellationToken cancellationToken) =>
        publisher.PublishAsync([progress], cancellationToken);

    /// <summary>
    /// Returns whether the progress of a run may be reported again. Measuring it is only worthwhile then.
    /// </summary>
    public bool IsReportDue(ChangeRun run) => time.GetElapsedTime(run.WaitReportedAt) >= MinReportInterval;

    /// <summary>
    /// Reports in the status what a run is waiting for. The audit log records only the steps that were taken.
    /// </summary>
    public void ReportWaiting(ChangeRun run, string reason)
    {
        if (workTracker.Get(run.Request.Resource) is not { Failure: null } work)
            return;
        var isReported = work.WaitingFor == reason || work.Step == reason;
        if (!IsReportDue(run) && (isReported || work.WaitingFor is not null))
            return;
        // Update the timestamp even if nothing changed. Otherwise a stalled run would be measured in every pass.
        run.WaitReportedAt = time.GetTimestamp();
        if (!isReported)
            workTracker.Set(run.Request.Resource, work with { WaitingFor = reason });
    }

    /// <inheritdoc cref="WorkTracker.SetPause"/>
    public void ReportPause(ResourceKey resource, string waitingFor, string? remedy) =>
        workTracker.SetPause(resource, waitingFor, remedy);

    /// <summary>Reports only in the status what a change is waiting for.</summary>
    public void ReportWaiting(ResourceKey resource, string reason)
    {
        if (workTracker.Get(resource) is { } work && work.WaitingFor != reason)
            workTracker.Set(resource, work with { WaitingFor = reason });
    }

    /// <summary>
    /// Reports what a change is waiting for before its first step. This includes the audit log, which would otherwise
    /// show nothing for minutes.
    /// </summary>
    public async Task ReportDelayedAsync(
        PlatformEvent.ChangeRequested request,
        KubeObject? live,
        string reason,
        CancellationToken cancellationToken
    )
    {
        ReportWaiting(request.Resource, reason);
        await publisher.PublishAsync(
            [new PlatformEvent.ChangeProgressed(request.ChangeId, request.Resource, $"wait for {reason}", 0, 1)],
            cancellationToken
        );
        await events.RecordAsync(live, "Progressing", $"waiting for {reason}", isWarning: false, cancellationToken);
    }

    /// <summary>
    /// Reports that the request of a former leader was discarded. The status stays as it is, because it may report a
    /// change of the new leader.
    /// </summary>
    public Task ReportFencedAsync(PlatformEvent.ChangeRequested request, CancellationToken cancellationToken)
    {
        logger.ChangeFenced(request.Resource, request.Leader?.Epoch);
        return publisher.PublishAsync(
            [
                new PlatformEvent.ChangeSuperseded(request.ChangeId, request.Resource, 0)
                {
                    FormerLeader = request.Leader,
                },
            ],
            cancellationToken
        );
    }

    public async Task ReportOutcomeAsync(
        PlatformEvent.ChangeRequested request,
        Outcome outcome,
        KubeObject? live,
        CancellationToken cancellationToken
    )
    {
        var elapsed = _startTimes.TryRemove(request.ChangeId, out var startedAt)
            ? time.GetElapsedTime(startedAt)
            : TimeSpan.Zero;
        metrics.Record(request.Resource, outcome, elapsed);
        var failure = outcome as Outcome.Failed;
        workTracker.Set(request.Resource, WorkAfter(outcome));
        logger.ChangeEnded(
            request.Resource,
            outcome.GetType().Name,
            failure?.Message ?? "",
            (long)elapsed.TotalMilliseconds
        );
        await publisher.PublishAsync([ToEvent(request, outcome, elapsed)], cancellationToken);
        await events.RecordAsync(
            live,
            $"Change{outcome.GetType().Name}",
            failure?.Message ?? Describe(request, outcome),
            failure is not null,
            cancellationToken
        );
    }

    /// <summary>Returns what the status must keep reporting after a change, or null if nothing remains.</summary>
    private static Work? WorkAfter(Outcome outcome) =>
        outcome switch
        {
            Outcome.Failed failure => new Work(failure.Message, new BlockReason(failure.Reason, failure.Message))
            {
                IsRetried = failure.IsRetried,
            },
            Outcome.Applied { Hold: { } hold } => new Work(hold.Message) { Hold = hold },
            _ => null,
        };

    private static PlatformEvent ToEvent(PlatformEvent.ChangeRequested request, Outcome outcome, TimeSpan elapsed) =>
        outcome switch
        {
            Outcome.Applied applied => new PlatformEvent.ChangeApplied(
                request.ChangeId,
                request.Resource,
                applied.Effects,
                (long)elapsed.TotalMilliseconds,
                applied.IsResumed
            )
            {
                Clients = outcome.Clients,
            },
            Outcome.Unchanged => new PlatformEvent.ChangeUnchanged(request.ChangeId, request.Resource),
            Outcome.Superseded superseded => new PlatformEvent.ChangeSuperseded(
                request.ChangeId,
                request.Resource,
                superseded.NewerSequence
            )
            {
                IsCanceled = superseded.IsCanceled ? true : null,
                Effects = outcome.PartialEffects,
                Clients = outcome.Clients,
            },
            Outcome.Failed failed => new PlatformEvent.ChangeFailed(
                request.ChangeId,
                request.Resource,
                failed.Reason,
                failed.Message,
                failed.IsRetried,
                request.EarlierRequests + 1
            )
            {
                Effects = outcome.PartialEffects,
                Clients = outcome.Clients,
            },
            _ => throw new System.Diagnostics.UnreachableException(),
        };

    private static string Describe(PlatformEvent.ChangeRequested request, Outcome outcome) =>
        outcome switch
        {
            Outcome.Applied { Effects.Length: > 0 } applied => string.Join("; ", applied.Effects),
            Outcome.Superseded { IsCanceled: true } => "canceled before it was complete",
            Outcome.Superseded { NewerSequence: 0 } => "superseded by a newer change",
            Outcome.Superseded => "superseded by a newer commit",
            _ => $"up to date ({request.Cause.Origin})",
        };
}
