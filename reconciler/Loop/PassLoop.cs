using System.Diagnostics.Metrics;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Clients.Tracing;
using GitOpsKafka.Reconciler.Sources;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Runs a reconciliation pass for one source whenever something may have changed. The trigger is irrelevant, because
/// every pass finds out by itself which inputs have changed.
/// </summary>
internal sealed class PassLoop(
    RevisionTracker tracker,
    WatchCaches caches,
    ServerViews views,
    OtherSourcesObserver otherSources,
    Reconciler reconciler,
    DependencyMonitor dependencies,
    LoopSupervisor supervisor,
    IMeterFactory meters,
    TimeProvider time
)
{
    private readonly Histogram<double> _duration = meters
        .Create("GitOpsKafka.Reconciler")
        .CreateHistogram(
            "gitopskafka.reconcile.duration",
            "s",
            "Time to plan a source and to request its changes",
            advice: new InstrumentAdvice<double>
            {
                HistogramBucketBoundaries = [0.001, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 15, 60],
            }
        );
    private readonly DeletionConfirmation _deletions = new(tracker);
    private readonly UpdateConfirmer _updates = new(answersWithEvents: true);
    private volatile PlannedRevision? _lastPlanned;
    private volatile FailedPass? _lastFailure;
    private long _completedVersion;
    private int _isRepetitionRequested;

    /// <summary>The version of <see cref="RevisionTracker.Changed"/> that the last pass has covered.</summary>
    public long CompletedVersion => Interlocked.Read(ref _completedVersion);

    /// <summary>The most recently planned revision; null until a valid revision has been planned.</summary>
    public PlannedRevision? LastPlanned => _lastPlanned;

    /// <summary>The failure of the last pass of a valid revision; null if that pass succeeded.</summary>
    public FailedPass? LastFailure => _lastFailure;

    /// <summary>Receives the changes that each pass published. It must be fast and not keep the list.</summary>
    public Action<IReadOnlyList<Change>>? RequestObserver { get; set; }

    /// <summary>Makes the next pass request the missing resources again, without waiting for their retry.</summary>
    public void RepeatMissing() => Interlocked.Exchange(ref _isRepetitionRequested, 1);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var seenVersion = 0L;
        while (!cancellationToken.IsCancellationRequested)
        {
            seenVersion = await tracker.Changed.WaitAsync(seenVersion, cancellationToken);
            var confirmed = _deletions.TakeConfirmed();
            var head = tracker.Current;
            if (head is { IsValid: false })
                await PassAsync(head, HeadState.Rejected, cancellationToken);
            if ((head is { IsValid: false } ? head.LastValid : head) is { } active)
            {
                reconciler.WithholdsDeletions = !ReferenceEquals(active, confirmed);
                await PassAsync(active, StateOf(head!), cancellationToken);
                if (reconciler.HasWithheldDeletions)
                    _deletions.Request(active);
            }

            Interlocked.Exchange(ref _completedVersion, seenVersion);
            tracker.Activity.Raise();
        }
    }

    private HeadState StateOf(Revision head)
    {
        if (!head.IsValid)
            return HeadState.Rejected;
        return tracker.LastError is null ? HeadState.Current : HeadState.Unreadable;
    }

    private async Task PassAsync(Revision revision, HeadState head, CancellationToken cancellationToken)
    {
        using var span = tracker.Traces.StartPass(revision);
        span?.SetTag(SpanTags.Source, tracker.Key.ToString()).SetTag(SpanTags.Commit, revision.Commit.Sha);
        var startedAt = time.GetTimestamp();
        try
        {
            var observed = views.Observe(new ObservedState(caches.Observe())) with
            {
                Deleted = caches.ObserveDeleted(),
                Others = otherSources.Observe(),
                Head = head,
            };
            var repeats = revision.IsValid && Interlocked.Exchange(ref _isRepetitionRequested, 0) == 1;
            reconciler.Repeated = repeats ? tracker.Declared : null;
            if (await reconciler.PassAsync(revision, observed, cancellationToken) is { } plan)
            {
                var now = time.GetUtcNow();
                tracker.Declared = tracker.Declared?.Next(revision, plan, observed, now)
                    ?? DeclaredResources.First(StoredSource.Find(tracker.Key, observed), revision, plan, observed, now);
                _lastPlanned = PlannedRevision.AfterPass(reconciler, revision, plan, _lastPlanned);
                _lastFailure = null;
                await reconciler.ConfirmAsync(_updates.Advance(tracker, _lastPlanned, observed), cancellationToken);
            }
        }
        catch (Exception exception) when (exception is not OperationCanceledException)
        {
            // The next pass requests whatever this one did not, so the loop can continue.
            supervisor.ReportFailure(nameof(PassLoop), exception);
            span?.Fail(exception.GetType().Name);
            if (revision.IsValid)
                _lastFailure = new FailedPass(revision, Describe(exception));
        }

        span?.DiscardIfIdle();
        _duration.Record(time.GetElapsedTime(startedAt).TotalSeconds);
        views.Invalidate(reconciler.Requested);
        // The view must be read again even if the drift would only be reported.
        views.Invalidate(reconciler.Unconfirmed.Select(drift => drift with { Blocked = null }));
        if (revision.IsValid && reconciler.Differences.NeedsViews)
            dependencies.RefreshViews.Signal();
        RequestObserver?.Invoke(reconciler.Requested);
    }

    /// <summary>Omits the message of the exception, which may contain anything, so that only the log has it.</summary>
    private static BlockReason Describe(Exception failure) =>
        failure is SpoolException { IsFull: true }
            ? new BlockReason(
                PassFailures.SpoolFull,
                "the reconciler's spool is full, so no change is applied or canceled; restore the event topic"
            )
            : new BlockReason(
                PassFailures.ReconciliationFailed,
                $"cannot request changes ({failure.GetType().Name}); see the reconciler's log"
            );
}

/// <summary>A revision whose pass threw an exception. Immutable.</summary>
internal sealed record FailedPass(Revision Revision, BlockReason Reason);
