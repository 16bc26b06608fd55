namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Decides when failed changes are requested again. For each dependency it keeps a few of them with the workers as
/// canaries, and it requests all others when a canary succeeds or the dependency responds again. An outage therefore
/// costs the same number of events for ten resources as for ten thousand. The state is kept by resource, so a new
/// commit resets no timer, and it is rebuilt from the statuses after a restart. Not thread-safe.
/// </summary>
/// <param name="repeatAfter">A request that has not changed the status after this time is considered lost.</param>
internal sealed class RetrySchedule(TimeProvider time, TimeSpan repeatAfter, DependencyStates dependencies)
{
    /// <summary>
    /// The number of canaries of a dependency that responds, whose changes may fail for reasons of their own. It is
    /// below the number of changes that a worker lets wait for one dependency.
    /// </summary>
    private const int MaxCanaries = 6;

    /// <summary>The pause between a failure and the next attempt of a canary.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(5);

    /// <summary>The time that a worker gets to finish a failing change that this process did not request.</summary>
    private static readonly TimeSpan UnknownWorkerGrace = TimeSpan.FromSeconds(15);

    /// <summary>A failure that is reported this soon after a recovery is retried as part of that recovery.</summary>
    private static readonly TimeSpan RecoveryWindow = TimeSpan.FromSeconds(30);

    private readonly Dictionary<ResourceKey, Entry> _entries = [];
    private readonly Dictionary<ResourceKey, long> _retrySucceededAt = [];
    private readonly HashSet<ResourceKey> _due = [];

    /// <summary>Updates the schedule from the plan of a pass.</summary>
    public void Update(Plan plan)
    {
        // A held change needs no server, and it must replace an earlier request that is still waiting for one.
        var changes = plan.Changes.Where(change => change is { Blocked: null, Hold: null }).ToList();
        DropFinished(changes);
        foreach (var change in changes)
            Track(change);

        _due.Clear();
        foreach (var group in _entries.Values.GroupBy(entry => entry.Dependency))
        {
            if (!group.Any(entry => entry.Failure is not null))
                continue;
            foreach (var entry in group.Where(entry => entry.Key != group.Key))
                entry.IsDelayed = true;
            _due.UnionWith(SelectDue(group.Key, [.. group]).Select(entry => entry.Key));
        }
    }

    /// <summary>Returns whether the change is to be requested as a retry in this pass.</summary>
    public bool IsDue(Change change) => change.Blocked is null && _due.Contains(change.Key);

    /// <summary>
    /// Returns whether the same change was already requested for an earlier commit and is delayed by an outage. The ID
    /// of a change differs with each commit, so every unrelated commit would otherwise request the whole queue again.
    /// </summary>
    public bool IsAlreadyRequested(Change change)
    {
        if (change.Blocked is not null || change.IsInProgress || change.Operation == ChangeOperation.Restore)
            return false;
        if (
            _entries.GetValueOrDefault(change.Key) is not { IsDelayed: true, RequestedAt: { } requestedAt } entry
            || entry.RequestedHash != change.Desired?.Hash
        )
        {
            return false;
        }

        var isScheduled = change.Failure?.IsRetryPending == true;
        return isScheduled || time.GetElapsedTime(requestedAt) < repeatAfter;
    }

    /// <summary>Records a published request.</summary>
    public void RecordRequest(Change change)
    {
        if (change.Blocked is not null || !_entries.TryGetValue(change.Key, out var entry))
            return;
        entry.RequestedAt = time.GetTimestamp();
        entry.FailureAtRequest = change.Failure;
        entry.RequestedHash = change.Desired?.Hash;
        _due.Remove(change.Key);
    }

    private void DropFinished(List<Change> changes)
    {
        foreach (var (dependency, _) in _retrySucceededAt.Where(success => !IsRecent(success.Value)).ToList())
            _retrySucceededAt.Remove(dependency);

        var planned = changes.Select(change => change.Key).ToHashSet();
        foreach (var entry in _entries.Values.Where(entry => !planned.Contains(entry.Key)).ToList())
        {
            _entries.Remove(entry.Key);
            if (entry.IsRetry)
                _retrySucceededAt[entry.Dependency] = time.GetTimestamp();
        }
    }

    private void Track(Change change)
    {
        if (!_entries.TryGetValue(change.Key, out var entry))
            _entries[change.Key] = entry = new Entry(change.Key, change.Dependency ?? change.Key);
        if (entry.Failure == change.Failure)
            return;
        entry.Failure = change.Failure;
        entry.FailureSeenAt = time.GetTimestamp();
    }

    private List<Entry> SelectDue(ResourceKey dependency, List<Entry> entries)
    {
        var state = dependencies[dependency];
        long?[] recoveries = [state.UpSince, _retrySucceededAt.TryGetValue(dependency, out var at) ? at : null];
        var waiting = entries.Where(NeedsRequest).ToList();
        if (recoveries.Max() is { } recoveredAt && IsRecent(recoveredAt))
        {
            var released = waiting.FindAll(entry => entry.RequestedAt is null || entry.RequestedAt < recoveredAt);
            if (released.Count > 0)
                return released;
        }

        // A canary keeps its place during the pause. Otherwise canaries that fail immediately would replace each other
        // until every change has been requested.
        var running = entries.FindAll(entry => entry.IsRetry && (!NeedsRequest(entry) || IsPaused(entry)));
        return SelectCanaries(waiting, running, state.IsDown);
    }

    /// <summary>
    /// Selects the entries that have waited longest. Each reason gets a canary while the dependency responds.
    /// </summary>
    private List<Entry> SelectCanaries(List<Entry> waiting, List<Entry> running, bool isDown)
    {
        var candidates = waiting
            .Where(entry => !IsPaused(entry))
            .OrderBy(entry => entry.RequestedAt)
            .ThenBy(entry => entry.Key)
            .ToList();
        if (isDown)
            return [.. candidates.Take(1 - running.Count)];

        var runningReasons = running.Select(entry => entry.FailureAtRequest!.Reason);
        var canaries = candidates
            .ExceptBy(runningReasons, entry => entry.Failure!.Reason, StringComparer.Ordinal)
            .ToList();
        return [.. canaries, .. candidates.Except(canaries).Take(MaxCanaries - running.Count - canaries.Count)];
    }

    /// <summary>Returns whether the change has failed and no worker is known to have it.</summary>
    private bool NeedsRequest(Entry entry)
    {
        if (entry.Failure is not { } failure)
            return false;
        if (entry.RequestedAt is not { } requestedAt)
            return failure.IsRetryPending || time.GetElapsedTime(entry.FailureSeenAt) >= UnknownWorkerGrace;
        return failure.IsRetryPending
            && (failure != entry.FailureAtRequest || time.GetElapsedTime(requestedAt) >= repeatAfter);
    }

    private bool IsPaused(Entry entry) => time.GetElapsedTime(entry.FailureSeenAt) < Pause;

    private bool IsRecent(long timestamp) => time.GetElapsedTime(timestamp) < RecoveryWindow;

    /// <summary>A resource that has had an unblocked change in every plan since the entry was created.</summary>
    private sealed class Entry(ResourceKey key, ResourceKey dependency)
    {
        public ResourceKey Key => key;

        public ResourceKey Dependency => dependency;

        public FailedAttempt? Failure { get; set; }

        public long FailureSeenAt { get; set; }

        /// <summary>The time of the last request; null if this process has published none.</summary>
        public long? RequestedAt { get; set; }

        public FailedAttempt? FailureAtRequest { get; set; }

        /// <summary>The last request followed a failure.</summary>
        public bool IsRetry => FailureAtRequest is not null;

        /// <summary>The hash of the manifest in the last request; null for a delete.</summary>
        public string? RequestedHash { get; set; }

        /// <summary>A change with the same parent has failed while this one was waiting.</summary>
        public bool IsDelayed { get; set; }
    }
}
