using GitOpsKafka.Core.Approvals;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Decides which changes of a plan are published, so that a pass does not repeat a request that a worker still has.
/// The log is only in memory: after a restart, changes are published again with the same IDs, and workers find nothing
/// to do. Not thread-safe.
/// </summary>
/// <param name="repeatAfter">
/// A change that is still needed after this time is requested again: its event may be lost.
/// </param>
/// <param name="dependencies">The availability of Kafka, Connect and registries; null if they are not probed.</param>
internal sealed class RequestLog(TimeProvider time, TimeSpan repeatAfter, DependencyStates? dependencies = null)
{
    /// <summary>An urgent repair that has been requested this often does not help, so it gets the usual pause.</summary>
    private const int MaxUrgentRepairs = 20;

    /// <summary>The default time that a worker waits for a dependency.</summary>
    private static readonly TimeSpan WorkerTimeout = TimeSpan.FromMinutes(2);

    /// <summary>The time that a waiting worker gets to finish a change after its dependency has recovered.</summary>
    private static readonly TimeSpan WorkerGrace = TimeSpan.FromSeconds(5);

    /// <summary>The minimum time between two requests of an <see cref="IUrgentRepairEffect"/>.</summary>
    private static readonly TimeSpan UrgentRepairPause = TimeSpan.FromSeconds(15);

    /// <summary>The time after a request within which its worker has succeeded or given up.</summary>
    public static TimeSpan WorkerDeadline => WorkerTimeout + WorkerGrace;

    private readonly Dictionary<string, Request> _requested = new(StringComparer.Ordinal);

    /// <summary>The ID of the last blocked change or ended block that was published for each resource.</summary>
    private readonly Dictionary<ResourceKey, string> _lastBlockEvents = [];

    /// <summary>The last request of each resource, if its ID is the same for every commit.</summary>
    private readonly Dictionary<ResourceKey, string> _lastFixedIds = [];

    /// <summary>The approval that was last published for each resource of the plan.</summary>
    private readonly Dictionary<ResourceKey, GrantedApproval> _approvals = [];

    private readonly ProgressWatchdog _watchdog = new(time, repeatAfter);
    private readonly RetrySchedule _retries = new(time, repeatAfter, dependencies ?? new DependencyStates());

    /// <summary>Updates the timers from the plan of a pass. Call it before <see cref="IsDue(Change)"/>.</summary>
    public void Update(Plan plan)
    {
        _watchdog.Update(plan);
        _retries.Update(plan);
        if (_approvals.Count == 0)
            return;
        foreach (var key in _approvals.Keys.Except(plan.Changes.Select(change => change.Key)).ToList())
            _approvals.Remove(key);
    }

    /// <summary>Forgets all requests, because a commit that returns after a rewrite repeats their IDs.</summary>
    public void Clear()
    {
        _requested.Clear();
        _lastBlockEvents.Clear();
        _lastFixedIds.Clear();
    }

    /// <summary>Returns whether a change has gained or lost an approval, or needs a deadline that no worker knows of.</summary>
    public bool HasNewConsent(Change change)
    {
        if (
            change.Approval != _approvals.GetValueOrDefault(change.Key)
            && (change.Approval is not null || change.IsInProgress)
        )
            return true;
        return change.Delay is not null
            && _requested.TryGetValue(change.Id, out var last)
            && change.Delay != last.Delay;
    }

    /// <summary>Returns whether the change is to be published in this pass.</summary>
    public bool IsDue(Change change)
    {
        if (_retries.IsDue(change))
            return true;
        if (_retries.IsAlreadyRequested(change))
            return false;
        // The worker of a finalization learns of an unknown head only from this block.
        if (
            change is { IsFinalization: true, Blocked: { } block }
            && UnknownHeads.IsCauseOf(block)
            && _requested.GetValueOrDefault(change.Id).Blocked != block.Code
        )
            return true;
        if (change.IsInProgress)
        {
            var isScheduled = change is { Failure.IsRetryPending: true, Blocked: null };
            if (isScheduled || !_watchdog.HasTimedOut(change))
                return false;
        }

        return !_requested.TryGetValue(change.Id, out var last)
            || IsUrgent(change, last)
            || IsDueAgain(change, last.At, last.Blocked);
    }

    /// <summary>
    /// The end of a block is published once, and again if the status still reports the block much later.
    /// </summary>
    public bool IsDue(ReportedBlock ended) =>
        !_requested.TryGetValue(IdOf(ended), out var last) || time.GetElapsedTime(last.At) >= repeatAfter;

    public void RecordPublished(
        Plan plan,
        IReadOnlyCollection<Change> published,
        IReadOnlyCollection<ReportedBlock> ended
    )
    {
        var now = time.GetTimestamp();
        foreach (var block in ended)
        {
            ReplaceBlockEvent(block.Key, IdOf(block));
            _requested[IdOf(block)] = new Request(now, Blocked: null, Count: 1);
        }

        foreach (var change in published)
        {
            if (change.Blocked is not null)
                ReplaceBlockEvent(change.Key, change.Id);
            else if (_lastBlockEvents.GetValueOrDefault(change.Key) == change.Id)
                _lastBlockEvents.Remove(change.Key);
            if (change.Blocked is null)
                ReplaceRequest(change);
            var count = _requested.GetValueOrDefault(change.Id).Count + 1;
            _requested[change.Id] = new Request(now, change.Blocked?.Code, count, change.Delay);
            if (change.Approval is null)
                _approvals.Remove(change.Key);
            else
                _approvals[change.Key] = change.Approval;
            _watchdog.RecordRequest(change.Key);
            _retries.RecordRequest(change);
        }

        if (_requested.Count <= plan.Changes.Length)
            return;
        var current = plan.Changes.Select(change => change.Id).ToHashSet(StringComparer.Ordinal);
        foreach (var (id, last) in _requested.ToList())
        {
            if (!current.Contains(id) && time.GetElapsedTime(last.At) >= repeatAfter)
                _requested.Remove(id);
        }

        foreach (var (key, id) in _lastBlockEvents)
        {
            if (!_requested.ContainsKey(id))
                _lastBlockEvents.Remove(key);
        }

        foreach (var (key, id) in _lastFixedIds)
        {
            if (!_requested.ContainsKey(id))
                _lastFixedIds.Remove(key);
        }
    }

    /// <summary>
    /// A request supersedes the earlier one of its resource. A finalization returns with the same ID afterward, so it
    /// must not look like a request that a worker still has.
    /// </summary>
    private void ReplaceRequest(Change change)
    {
        if (_lastFixedIds.Remove(change.Key, out var previous) && previous != change.Id)
            _requested.Remove(previous);
        if (change.HasFixedId)
            _lastFixedIds[change.Key] = change.Id;
    }

    /// <summary>
    /// A worker applies only the last blocked or unblocked event of a resource. The earlier one is therefore due again
    /// as soon as a plan contains it.
    /// </summary>
    private void ReplaceBlockEvent(ResourceKey key, string id)
    {
        if (_lastBlockEvents.TryGetValue(key, out var previous))
            _requested.Remove(previous);
        _lastBlockEvents[key] = id;
    }

    /// <summary>
    /// A blocked change keeps its ID, and is due again when the block ends or has another reason. A requested change is
    /// not reported as blocked immediately, because its worker plans again and reports the block itself.
    /// The exceptions are a deletion, which may still be waiting and must stop, and a suspended update, which its
    /// worker drops and which is due again after the suspension. Neither does a worker report the block of a manifest
    /// that it has not applied.
    /// </summary>
    private bool IsDueAgain(Change change, long requestedAt, string? blockedBy)
    {
        if (blockedBy is not null && blockedBy != change.Blocked?.Code)
            return true;
        if (blockedBy is null && change is { Operation: ChangeOperation.Delete, Blocked: not null })
            return true;
        var isSuspended = change.Blocked?.Code == Suspension.BlockCode;
        if (blockedBy is null && isSuspended && AdmissionPreview.IsUpdateFromGit(change))
            return true;
        if (blockedBy is null && change.Blocked is not null && IsUnappliedInParent(change))
            return time.GetElapsedTime(requestedAt) >= WorkerGrace;
        if (change.Blocked is not null)
            return change.IsBlockUnreported && time.GetElapsedTime(requestedAt) >= repeatAfter;
        return time.GetElapsedTime(requestedAt) >= repeatAfter || MayNowSucceed(change, requestedAt);
    }

    /// <summary>
    /// Covers the failures that leave no retryable failure in a status, which the retry schedule needs.
    /// </summary>
    private bool MayNowSucceed(Change change, long requestedAt)
    {
        var isInParent = Dependencies.IsAppliedInParent(change.Key.Kind);
        var hasWorkerStopped = time.GetElapsedTime(requestedAt) >= WorkerDeadline;

        // The webhook denies the delete of a parent until the deletes of its children have succeeded.
        if (change.Operation == ChangeOperation.Delete)
            return !isInParent && change.Cause is Cause.FromCommit && hasWorkerStopped;

        // A registry whose pods run is Ready even if its compatibility level could not be set.
        if (!isInParent && change.Effects is [IUnreportedFailureEffect] && hasWorkerStopped)
            return true;

        var state = dependencies?[change.Dependency ?? change.Key] ?? DependencyState.Unknown;

        // The webhook denies a manifest that needs a parent which does not exist yet, or a newer generation of it.
        if (change.Effects.Any(effect => effect is Effect.ApplyObject))
            return isInParent && state.RolledOutAt is { } at && time.GetElapsedTime(requestedAt, at) >= WorkerTimeout;

        if (state.RolledOutAt > requestedAt && ResourceKinds.Get(change.Key.Kind).IsRetriedAfterParentRollout)
            return true;

        // A cluster whose nodes run is Ready even if Kafka was unreachable for a configuration change.
        return state.RecoveredAt is { } recoveredAt
            && recoveredAt > requestedAt
            && time.GetElapsedTime(recoveredAt) >= WorkerGrace;
    }

    /// <summary>Each broker of a rolling restart can lose the same password, and that drift keeps its ID.</summary>
    private bool IsUrgent(Change change, Request last) =>
        change is { Cause: Cause.FromDrift, Blocked: null, Failure: null, IsInProgress: false }
        && last.Count < MaxUrgentRepairs
        && time.GetElapsedTime(last.At) >= UrgentRepairPause
        && change.Effects.Any(effect => effect is IUrgentRepairEffect);

    private static bool IsUnappliedInParent(Change change) =>
        change is { IsUnmanaged: false, Effects: [Effect.ApplyObject, ..] }
        && Dependencies.IsAppliedInParent(change.Key.Kind);

    private static string IdOf(ReportedBlock ended) => $"{ended.Key} {ended.Since:O}";

    /// <param name="Blocked">The reason for which the change was blocked; null if it was requested.</param>
    /// <param name="Count">The number of publications with the same ID.</param>
    private readonly record struct Request(long At, string? Blocked, int Count, TimeSpan? Delay = null);
}
