using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Gating;
using GitOpsKafka.Worker.Writes;

namespace GitOpsKafka.Worker.Deletions;

/// <summary>
/// Asks the <see cref="EffectGate"/> immediately before an update that cannot be undone. A revert sends no request if
/// it is blocked or rejected, or if it removes a manifest from a source that does not prune. Thread-safe.
/// </summary>
internal sealed class WriteGate(
    WatchCaches caches,
    DeletionCheck deletions,
    ConfirmationInbox inbox,
    WorkTracker workTracker,
    TimeProvider time
)
{
    private const string NewerChange = "the resource has a newer change";

    /// <summary>A write this soon after its confirmation has not waited for anything.</summary>
    private static readonly TimeSpan MaxLatency = TimeSpan.FromSeconds(1);

    /// <summary>Replaces <see cref="MaxLatency"/> for a deletion, whose request follows a fetch.</summary>
    private static readonly TimeSpan MaxRequestLatency = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan SourceTimeout = TimeSpan.FromMinutes(1);

    /// <summary>Replaces <see cref="SourceTimeout"/> in a retry, so that a slow fetch cannot starve a change.</summary>
    private static readonly TimeSpan SlowSourceTimeout = TimeSpan.FromMinutes(4);

    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(100);

    private readonly ConcurrentDictionary<ResourceKey, SharedConfirmation> _shared = new();

    /// <summary>Returns if the current change may send a write of this class now.</summary>
    /// <exception cref="UnconfirmedUpdateException">The reconciler must request the change again.</exception>
    /// <exception cref="DeletionDeniedException">The change must wait, or it has ended.</exception>
    public async Task RequireAsync(EffectClass effect, CancellationToken cancellationToken)
    {
        if (WriteScope.Current?.Run is not ChangeRun run)
            return;
        Enforce(run, effect, FactsOf(run));
        // Without Git, the live resource is the desired state.
        if (effect != EffectClass.Irreversible || run.Desired.IsUnmanaged)
            return;
        if (!Dependencies.IsAppliedInParent(run.Desired.Key.Kind))
            RequireKnownHead(run);
        Enforce(run, effect, new() { Doubt = await ConfirmAsync(run, cancellationToken) });
    }

    /// <summary>
    /// Like <see cref="RequireAsync"/> for an irreversible write, but a recent request counts as the confirmation. It
    /// is for settings that a repair may depend on while Git is unreachable.
    /// </summary>
    public void RequireRecentRequest()
    {
        if (WriteScope.Current?.Run is ChangeRun run)
            Enforce(run, EffectClass.Irreversible, FactsOf(run));
    }

    /// <summary>Returns the facts that need no request.</summary>
    public GateFacts FactsOf(ChangeRun run) =>
        RunFacts.Of(run, caches.IsSynced ? Observe().Find(run.Resource.Key) : run.Resource.Live, caches) with
        {
            Doubt = run.Desired.IsUnmanaged ? null : deletions.DescribeIfStale(run),
        };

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
        var doubt = await RequestConfirmationAsync(run, cancellationToken);
        run.FetchedAt = run.ConfirmedAt;
        return doubt;
    }

    private static void Enforce(Run run, EffectClass effect, GateFacts facts)
    {
        if (EffectGate.Decide(effect, facts) is not { } denial)
            return;
        // The change ends instead of waiting, because Git may revert it in the meantime without a request.
        if (denial.Blocker != Blocker.NewerChange)
            throw new UnconfirmedUpdateException(denial.Message);
        var superseded = new Outcome.Superseded(0);
        throw new DeletionDeniedException($"the state of {run.Request.Resource}", denial.Message, superseded);
    }

    /// <summary>A cluster waits without failing, because a failure would make it unready.</summary>
    private void RequireKnownHead(ChangeRun run)
    {
        if (!caches.IsSynced || !IsHeadUnknown(run, Observe()))
            return;
        run.HasAwaitedSource = true;
        var source = run.Request.Cause.ActiveCommit.Source;
        var waitingFor = $"{source} to read a valid commit, because the next step cannot be undone";
        var remedy =
            $"the newest commit of {source} is unread or has errors; "
            + "push a valid commit, or restore the access to the repository";
        workTracker.SetPause(run.Request.Resource, waitingFor, remedy);
        var wait = StepResult.Requeue.ForRollout(waitingFor, "source", new(SourceTimeout) { IsIntentional = true });
        throw new DeletionDeniedException($"the state of {run.Request.Resource}", remedy, wait);
    }

    /// <summary>Returns whether a change that followed the request is blocked. It may contain a revert.</summary>
    private bool HasNewerBlock(ChangeRun run)
    {
        // The run of a cluster does not keep its resource up to date.
        var isTracked = Dependencies.IsAppliedInParent(run.Desired.Key.Kind) || !caches.IsSynced;
        var live = isTracked ? run.Resource.Live : Observe().Find(run.Resource.Key);
        return live is not null && ReportedBlock.Of(live)?.Since > run.Request.PublishedAt;
    }

    /// <summary>
    /// Obtains an <see cref="UpdateConfirmation"/> unless the write directly follows one for the same commit. The run
    /// keeps its place in the worker meanwhile, because a new request could wait in the queue again.
    /// </summary>
    /// <returns>Null if the update may be sent now; otherwise the reason.</returns>
    private async Task<string?> ConfirmAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        if (run.HasAwaitedSource)
            return "the source may have a new commit";
        // A request without a time has no reconciler.
        if (run.Request.PublishedAt is null)
            return null;
        if (HasNewerBlock(run))
            return NewerChange;
        if ((time.GetUtcNow() - run.ConfirmedAt)?.Duration() < MaxLatency)
            return null;

        var start = time.GetTimestamp();
        while (FindShared(run) is { } shared && time.GetElapsedTime(start) < MaxLatency)
        {
            var turn = shared.TakeTurn();
            if (turn == SharedConfirmation.Turn.Request)
                break;
            if (turn == SharedConfirmation.Turn.Proceed)
                return HasNewerBlock(run) ? NewerChange : null;
            await Task.Delay(CheckInterval, time, cancellationToken);
            Enforce(run, EffectClass.Irreversible, FactsOf(run));
        }

        var doubt = await RequestConfirmationAsync(run, cancellationToken);
        if (doubt is null)
            FindShared(run)?.Renew();
        return doubt;
    }

    /// <returns>Null if the commit of the request is not the head, or if the reconciler might block the change.</returns>
    private SharedConfirmation? FindShared(ChangeRun run)
    {
        var commit = run.Request.Cause.ActiveCommit;
        if (!Dependencies.IsAppliedInParent(run.Desired.Key.Kind) || !caches.IsSynced)
            return null;
        var observed = Observe();
        if (
            !UpdateConfirmation.IsHead(commit, run.Request.PublishedAt, observed)
            || NeedsOwnPlan(run.Resource.Live)
            || NeedsOwnPlan(observed.Find(run.Resource.Key))
        )
            return null;
        return _shared.AddOrUpdate(commit.Source, _ => Create(), (_, last) => last.Sha == commit.Sha ? last : Create());

        static bool NeedsOwnPlan(KubeObject? live) =>
            live is not null && (Suspension.IsAnnotated(live) || ReportedBlock.Of(live) is not null);

        SharedConfirmation Create() => new(commit.Sha, MaxLatency, time);
    }

    private async Task<string?> RequestConfirmationAsync(Run run, CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        var hasStatus = UpdateConfirmation.IsSupportedBy(run.Request.Cause.ActiveCommit.Source, Observe());
        var request = new ConfirmationRequest { RequestedAt = time.GetUtcNow(), NeedsEvent = !hasStatus };
        var token = run is ChangeRun update
            ? UpdateConfirmation.TokenOf(update.Desired, request)
            : UpdateConfirmation.TokenOfDeletion(run.Request.Resource, request);
        inbox.Await(token);
        try
        {
            return await ReportStepAsync(
                run,
                UpdateConfirmation.WorkFor(request),
                () => AwaitConfirmationAsync(run, token, cancellationToken),
                cancellationToken
            );
        }
        finally
        {
            inbox.Forget(token);
        }
    }

    /// <summary>Shows a step in the status of the resource during a wait.</summary>
    private async Task<string?> ReportStepAsync(
        Run run,
        Work work,
        Func<Task<string?>> wait,
        CancellationToken cancellationToken
    )
    {
        if (Dependencies.IsAppliedInParent(run.Request.Resource.Kind))
        {
            var health = work.ToProgress();
            // Another attempt is no progress, which would keep "reconcile --wait" from reporting the failure.
            if (run is DeleteRun { ServerFailure: { } reason })
                health = new Health.Retrying(reason, health.Message) { Details = health.Details };
            await run.Controller!.ReportAsync(run, health, cancellationToken);
            return await wait();
        }

        // A loop writes the status of a cluster. Its controller would reword the step, or skip it after a recent one.
        var previous = workTracker.Get(run.Request.Resource);
        workTracker.Set(run.Request.Resource, work);
        try
        {
            return await wait();
        }
        finally
        {
            workTracker.Set(run.Request.Resource, previous);
        }
    }

    private async Task<string?> AwaitConfirmationAsync(Run run, string token, CancellationToken cancellationToken)
    {
        var source = run.Request.Cause.ActiveCommit.Source;
        var start = time.GetTimestamp();
        var timeout = run.Request.EarlierRequests == 0 ? SourceTimeout : SlowSourceTimeout;
        while (time.GetElapsedTime(start) < timeout)
        {
            await Task.Delay(CheckInterval, time, cancellationToken);
            // The DeletionCheck that follows the confirmation of a deletion asks for the other facts.
            var facts = run is ChangeRun change ? FactsOf(change) : new() { IsSuperseded = run.IsSuperseded };
            Enforce(run, EffectClass.Irreversible, facts);
            if (inbox.HasReceived(token) || UpdateConfirmation.IsReportedBy(source, token, Observe()))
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
