using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Runs a reconciliation pass for one source whenever something may have changed. The trigger is irrelevant, because
/// every pass finds out by itself which inputs have changed.
/// </summary>
internal sealed class PassLoop(
    RevisionTracker tracker,
    CachedObserver observer,
    Reconciler reconciler,
    LoopSupervisor supervisor
)
{
    private volatile PlannedRevision? _lastPlanned;
    private long _completedVersion;

    /// <summary>The version of <see cref="RevisionTracker.Changed"/> that the last pass has covered.</summary>
    public long CompletedVersion => Interlocked.Read(ref _completedVersion);

    /// <summary>The most recently planned revision; null until a valid revision has been planned.</summary>
    public PlannedRevision? LastPlanned => _lastPlanned;

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var seenVersion = 0L;
        while (!cancellationToken.IsCancellationRequested)
        {
            seenVersion = await tracker.Changed.WaitAsync(seenVersion, cancellationToken);
            if (tracker.Current is { IsValid: false } rejected)
                await PassAsync(rejected, cancellationToken);
            if (tracker.Active is { } revision)
                await PassAsync(revision, cancellationToken);
            Interlocked.Exchange(ref _completedVersion, seenVersion);
            tracker.Activity.Raise();
        }
    }

    private async Task PassAsync(Revision revision, CancellationToken cancellationToken)
    {
        try
        {
            if (await reconciler.PassAsync(revision, observer.Observe(), cancellationToken) is { } plan)
                _lastPlanned = new PlannedRevision(revision, plan);
        }
        catch (Exception exception) when (exception is not OperationCanceledException)
        {
            // The next pass requests whatever this one did not, so the loop can continue.
            supervisor.ReportFailure(nameof(PassLoop), exception);
        }

        observer.Invalidate(reconciler.Requested);
    }
}

/// <summary>A revision and its plan. Immutable.</summary>
internal sealed record PlannedRevision(Revision Revision, Plan Plan);
