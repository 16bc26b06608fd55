using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Identity;

namespace GitOpsKafka.Worker.Deletions;

/// <summary>
/// Plans a requested deletion from the live resource, and checks that the request can still be trusted. It runs before
/// each step and before each destructive write. A revert normally reaches the worker as a newer request, but not if it
/// was rejected or a process was restarted in between. The deletion then ends, and the reconciler requests it again if
/// a valid head still lacks the resource. Thread-safe.
/// </summary>
internal sealed class DeletionCheck(
    UncachedObserver observer,
    TenantGuard tenants,
    IdentityGuard identities,
    LeaderFence fence,
    WatchCaches caches,
    TimeProvider time
) : IHostedService
{
    /// <summary>The reason of a deletion that the reconciler must request again.</summary>
    public const string Unconfirmed = "DeletionUnconfirmed";

    /// <summary>A request can wait in a spool for longer than the reconciler that would withdraw it runs.</summary>
    private static readonly TimeSpan MaxRequestAge = TimeSpan.FromMinutes(10);

    private static readonly TimeSpan SuccessorTimeout = TimeSpan.FromSeconds(30);

    private static readonly StepResult Superseded = new Outcome.Superseded(0);

    private DateTimeOffset? _startedAt;

    public Task StartAsync(CancellationToken cancellationToken)
    {
        _startedAt = time.GetUtcNow();
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <returns>The result of the step; null if the deletion may proceed.</returns>
    public async Task<StepResult?> CheckAsync(DeleteRun run, CancellationToken cancellationToken)
    {
        if (run.IsObjectDeleted)
            return null;
        if (await PlanAsync(run, cancellationToken) is { } result)
            return result;
        var hasStarted = run.Live.IsTerminating && !ConfirmedDeletions.IsAwaited(run.Live);
        if (hasStarted || (KeptObjects.IsKept(run.Change) && !ClusterReleases.IsRelease(run.Change)))
            return null;

        // Only the manifest removes the mark, so the resource has returned to Git.
        if (run.IsMarked && !ConfirmedDeletions.IsMarked(run.Live))
            return Superseded;
        // A user can postpone the deadline until the write.
        if (
            !run.Live.IsTerminating
            && DeletionDelays.IsReported(run.Live)
            && (DeletionDelays.HasNoEnd(run.Live) || !(DeletionDelays.DeadlineOf(run.Live) <= time.GetUtcNow()))
        )
            return Superseded;
        // A new leader does not know this request, so it would not withdraw it.
        if (await fence.HasTermEndedAsync(run.Request, cancellationToken))
            return Superseded;
        if (AskGate(run) is { } denied)
            return denied;
        // A revert that is blocked, as by a suspension, sends no request. The reconciler ends a block that is outdated.
        return !run.Live.IsTerminating && Removals.BlockOf(run.Live)?.Reason is { Code: not DeletionDelays.Due } block
            ? new StepResult.Requeue(block.Code, block.Explanation)
            : null;
    }

    /// <returns>Why a revert of the request may not have reached this worker; null if the request is recent.</returns>
    public string? DescribeIfStale(Run run)
    {
        if (run.Request.PublishedAt < _startedAt)
            return "the request is from before the start of this worker";
        return run.StartedAt - run.Request.PublishedAt > MaxRequestAge
            ? $"the request is more than {MaxRequestAge.Minutes} minutes old"
            : null;
    }

    private async Task<StepResult?> PlanAsync(DeleteRun run, CancellationToken cancellationToken)
    {
        var request = run.Request;
        var live = await observer.GetLiveAsync(request.Resource, cancellationToken);
        run.Resource.Confirm(live);
        // The change id derives from the UID, so an object that was recreated under the same name is not deleted.
        var change = Planner.PlanDelete(request.Resource, request.Cause.ActiveCommit, run.Resource.ToObservedState());
        if (live is null || change is null)
            return new Outcome.Unchanged();
        var handover = ConfirmedDeletions.IsAwaited(live)
            ? Handovers.Of(change, ConfirmedDeletions.Successor)
            : Handovers.Of(change);
        change = Array.Find([handover, ClusterReleases.Of(change)], other => other.Id == request.ChangeId) ?? change;
        if (change.Id != request.ChangeId)
            return new Outcome.Unchanged();
        if (change.Blocked is { } blocked)
            return new Outcome.Failed(blocked);
        if (run.IsSuperseded)
            return Superseded;

        if (!Handovers.IsHandover(change) && await tenants.FindReasonToKeepAsync(live, cancellationToken) is { } reason)
            change = KeptObjects.Keep(change, reason);
        if (!KeptObjects.IsKept(change))
        {
            if (await identities.HasSuccessorAsync(live, cancellationToken))
            {
                if (await MustWaitForSuccessorAsync(run, live, cancellationToken))
                    return new StepResult.Requeue(
                        OrderingBlocks.HandoverPending,
                        "another resource declares the same name; waiting for the reconciler"
                    );
                change = Handovers.Of(change);
            }
            else if (Handovers.FindReportedBlock(live) is { } block)
            {
                return new StepResult.Requeue(block.Code, block.Explanation);
            }
        }

        foreach (var kept in change.Effects.OfType<Effect.LeaveInKafka>())
            run.RecordOnce(kept);
        run.SetPlan(change, live);
        return null;
    }

    /// <summary>
    /// The request did not know the successor, which Git may have removed too. Both deletions would then keep the
    /// object for each other, so the older resource waits for the younger one to be deleted, or for a new request.
    /// </summary>
    private async Task<bool> MustWaitForSuccessorAsync(
        DeleteRun run,
        KubeObject live,
        CancellationToken cancellationToken
    ) =>
        !live.IsTerminating
        && time.GetUtcNow() - run.StartedAt < SuccessorTimeout
        && await identities.MayOutliveSuccessorsAsync(live, cancellationToken);

    private StepResult? AskGate(DeleteRun run)
    {
        var facts = run.Live.IsTerminating ? GateFacts.None : RunFacts.Of(run, run.Live, caches);
        var isHeadUnknown = !run.Live.IsTerminating && UnknownHeads.IsCauseOf(Removals.BlockOf(run.Live)?.Reason);
        var doubt = DescribeIfStale(run)
            ?? (isHeadUnknown ? "the newest commit of a source is unread or has errors" : run.Doubt);
        return EffectGate.Decide(EffectClass.Irreversible, facts with { Doubt = doubt }) switch
        {
            null => null,
            { Blocker: Blocker.NewerChange } => Superseded,
            { Blocker: Blocker.Unconfirmed } denial => new Outcome.Failed(Unconfirmed, denial.Message, IsRetried: true),
            { } pause => new StepResult.Requeue(Suspension.BlockCode, pause.Message),
        };
    }
}
