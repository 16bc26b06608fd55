using GitOpsKafka.Clients.Kubernetes.Watching;

namespace GitOpsKafka.Worker.Scheduling;

/// <summary>
/// Decides when one loop reconciles or releases each object. Only <see cref="RunAsync"/> touches its state, and other
/// threads report to its inbox. The times count from the start of the loop.
/// </summary>
internal sealed class LoopDispatcher(
    LoopSettings settings,
    LoopInvoker loop,
    LoopInbox inbox,
    LoopMeter meter,
    WatchCaches caches,
    DependentIndex dependents,
    TimeProvider time
)
{
    /// <summary>A timer cannot wait for more than 49 days.</summary>
    private static readonly TimeSpan MaxSleep = TimeSpan.FromDays(1);

    private readonly Dictionary<ObjectKey, QueueEntry> _entries = [];
    private readonly WorkSchedule _schedule = new(settings);
    private readonly HashSet<QueueEntry> _released = [];
    private readonly long _startedAt = time.GetTimestamp();
    private TimeSpan _now;
    private TimeSpan _burstEndsAt;

    /// <summary>Runs until it is canceled. It then waits for the reconciliations and releases all objects.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        try
        {
            var never = Timeout.InfiniteTimeSpan;
            using var timer = time.CreateTimer(_ => inbox.Signal.Raise(), null, never, never);
            await using var runs = new ConcurrentTasks(cancellationToken);
            while (true)
            {
                var version = inbox.Signal.Version;
                Dispatch(inbox.Take(), runs);
                timer.Change(_schedule.NextDueAt is { } dueAt ? SleepUntil(dueAt) : never, never);
                await runs.ReapAsync();
                await inbox.Signal.WaitAsync(version, cancellationToken);
                _now = time.GetElapsedTime(_startedAt);
            }
        }
        finally
        {
            await Task.WhenAll(_entries.Values.Except(_released).Select(entry => loop.ReleaseAsync(entry.Item)));
        }
    }

    /// <summary>Rounds up, because a timer truncates to milliseconds and would fire early.</summary>
    private TimeSpan SleepUntil(TimeSpan dueAt)
    {
        var milliseconds = Math.Ceiling((dueAt - time.GetElapsedTime(_startedAt)).TotalMilliseconds);
        return TimeSpan.FromMilliseconds(Math.Clamp(milliseconds, 0, MaxSleep.TotalMilliseconds));
    }

    private void Dispatch(LoopInbox.Batch batch, ConcurrentTasks runs)
    {
        // The caches are read after the batch was taken, so they show every change that it reports.
        var observed = new ObservedState(caches.Observe());
        foreach (var (entry, result) in batch.Ended)
        {
            if (entry.HasChanged || result is null)
                batch.Objects.Add(entry.Key);
            Finish(entry, result);
        }

        // The order of a snapshot differs between processes, and a simulation must be repeatable.
        var changed = ChangedKeys(batch, observed)
            .Select(key => (Key: key, Live: loop.FindSelected(key, observed)))
            .Where(found => found.Live is not null || _entries.ContainsKey(found.Key))
            .OrderBy(found => $"{found.Key}", StringComparer.Ordinal);
        foreach (var (key, live) in changed)
            Update(key, live, runs);
        if (batch.Triggers.Count > 0 || batch.Watched.Count > 0)
        {
            foreach (var entry in _entries.Values.Where(entry => loop.IsTriggeredBy(batch, entry.Item.Live)))
                Trigger(entry);
        }

        foreach (var (entry, dueAt) in _schedule.TakeDue(_now))
            Start(entry, dueAt, observed, runs);
        meter.Depth = _schedule.Depth;
    }

    private IEnumerable<ObjectKey> ChangedKeys(LoopInbox.Batch batch, ObservedState observed) =>
        batch.HasNewAssignment
            ? settings
                .Types.SelectMany(type => observed.OfType(type).Values)
                .Where(live => loop.IsSelected(live, observed))
                .Select(live => live.Key)
                .Union(_entries.Keys)
            : batch.Objects.Union(
                batch.Parents.SelectMany(dependents.Of).Where(key => settings.Types.Contains(key.Type))
            );

    /// <param name="live">Null if the object is no longer selected.</param>
    private void Update(ObjectKey key, KubeObject? live, ConcurrentTasks runs)
    {
        if (!_entries.TryGetValue(key, out var entry))
            Add(live!);
        else if (entry.IsRunning)
            entry.HasChanged = true;
        else if (live?.Uid != entry.Item.Live.Uid)
            Release(entry, runs);
        else if (loop.IsTriggeredBy(entry.Item.Live, live))
            Trigger(entry);
    }

    /// <summary>
    /// Without a trigger, an object waits for the next multiple of the interval. The objects that exist at the start
    /// are therefore due immediately, while a new resource is first left to the change that creates it.
    /// </summary>
    private void Add(KubeObject live)
    {
        var entry = _entries[live.Key] = new QueueEntry(live);
        if (settings.Interval is { } interval && !loop.IsTriggeredBy(previous: null, live))
            _schedule.Add(entry, interval * Math.Ceiling(_now / interval));
        else
            Trigger(entry);
    }

    private void Trigger(QueueEntry entry)
    {
        entry.IsTriggered = entry.IsRunning;
        if (entry.IsRunning)
            return;
        if (_burstEndsAt <= _now)
            _burstEndsAt = _now + settings.Debounce;
        _schedule.Add(entry, entry.NotBefore > _burstEndsAt ? entry.NotBefore : _burstEndsAt);
    }

    private void Start(QueueEntry entry, TimeSpan dueAt, ObservedState observed, ConcurrentTasks runs)
    {
        // The caches and the assignment change before they report it.
        var live = loop.FindSelected(entry.Key, observed);
        if (live?.Uid != entry.Item.Live.Uid)
        {
            Release(entry, runs);
            return;
        }

        meter.RecordWait(time.GetElapsedTime(_startedAt) - dueAt);
        entry.IsRunning = true;
        (entry.Item.Live, entry.Item.Observed) = (live, observed);
        runs.Start(async token => inbox.ReportEnd(entry, await loop.ReconcileAsync(entry.Item, token)));
    }

    /// <summary>The entry stays until the release has ended, so that an object of the same name waits for it.</summary>
    private void Release(QueueEntry entry, ConcurrentTasks runs)
    {
        _schedule.Remove(entry);
        _released.Add(entry);
        entry.IsRunning = true;
        runs.Start(async _ =>
        {
            await loop.ReleaseAsync(entry.Item);
            inbox.ReportEnd(entry, result: null);
        });
    }

    private void Finish(QueueEntry entry, LoopResult? result)
    {
        _schedule.Finish(entry, result);
        if (result is null)
        {
            _entries.Remove(entry.Key);
            _released.Remove(entry);
            return;
        }

        (entry.IsRunning, entry.HasChanged) = (false, false);
        // An idle entry must not keep old snapshots in memory.
        entry.Item.Observed = ObservedState.Unknown;
        if (result.IsRetry)
            _schedule.Add(entry, _now + entry.RecordFailure(_now));
        else
            entry.RecordSuccess();
        if ((result.Delay ?? settings.Interval) is { } delay)
            _schedule.Add(entry, _now + delay);
        if (entry.IsTriggered)
            Trigger(entry);
    }
}
