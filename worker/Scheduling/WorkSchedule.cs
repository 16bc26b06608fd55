namespace GitOpsKafka.Worker.Scheduling;

/// <summary>
/// Orders the entries of one loop by the time at which they are due, and applies the limits of concurrency. It contains
/// an entry at most once. Not thread-safe.
/// </summary>
internal sealed class WorkSchedule(LoopSettings settings)
{
    private static readonly Comparer<Slot> ByTime = Comparer<Slot>.Create(
        (left, right) => (left.DueAt, left.Sequence).CompareTo((right.DueAt, right.Sequence))
    );

    private readonly Dictionary<QueueEntry, Slot> _slots = [];
    private readonly SortedSet<Slot> _delayed = new(ByTime);
    private readonly Dictionary<string, Lane> _lanes = [];
    private readonly Dictionary<QueueEntry, Lane> _running = [];
    private long _sequence;

    /// <summary>The time at which the next delayed entry is due; null if there is none.</summary>
    public TimeSpan? NextDueAt => _delayed.Min?.DueAt;

    /// <summary>The number of entries that are due and wait for others.</summary>
    public int Depth => _slots.Count - _delayed.Count;

    /// <summary>Adds an entry that is not running, unless it is already due at an earlier time.</summary>
    public void Add(QueueEntry entry, TimeSpan dueAt)
    {
        if (_slots.TryGetValue(entry, out var existing) && existing.DueAt <= dueAt)
            return;
        Remove(entry);
        _delayed.Add(_slots[entry] = new Slot(entry, dueAt, _sequence++));
    }

    public void Remove(QueueEntry entry)
    {
        if (_slots.Remove(entry, out var slot))
            (slot.Lane?.Waiting ?? _delayed).Remove(slot);
    }

    /// <summary>Removes the entries that may start. The caller must pass each to <see cref="Finish"/> later.</summary>
    public List<(QueueEntry Entry, TimeSpan DueAt)> TakeDue(TimeSpan now)
    {
        var due = new List<(QueueEntry Entry, TimeSpan DueAt)>();
        while (_delayed.Min is { } slot && slot.DueAt <= now)
        {
            _delayed.Remove(slot);
            slot.Lane = FindLane(slot.Entry);
            if (slot.Lane is null)
                due.Add((slot.Entry, slot.DueAt));
            else
                slot.Lane.Waiting.Add(slot);
        }

        foreach (var (name, lane) in _lanes)
        {
            while (lane.Running < lane.Limit && lane.Waiting.Min is { } slot)
            {
                lane.Waiting.Remove(slot);
                lane.Running++;
                _running[slot.Entry] = lane;
                due.Add((slot.Entry, slot.DueAt));
            }

            if (lane.Running == 0)
                _lanes.Remove(name);
        }

        foreach (var (entry, _) in due)
            _slots.Remove(entry);
        return due;
    }

    /// <param name="result">Null if the entry was not reconciled, which says nothing about its parent.</param>
    public void Finish(QueueEntry entry, LoopResult? result)
    {
        if (!_running.Remove(entry, out var lane))
            return;
        lane.Running--;
        if (result is not null)
            lane.Limit = result.IsParentUnavailable ? 1 : settings.ConcurrencyPerParent ?? 1;
    }

    private Lane? FindLane(QueueEntry entry)
    {
        if (settings is { IsSequential: false, ConcurrencyPerParent: null })
            return null;
        var name = settings.IsSequential ? "" : $"{ResourceKinds.ParentOf(entry.Item.Live)}";
        if (!_lanes.TryGetValue(name, out var lane))
            _lanes[name] = lane = new Lane();
        return lane;
    }

    private sealed record Slot(QueueEntry Entry, TimeSpan DueAt, long Sequence)
    {
        /// <summary>The lane in which the entry waits; null until it is due.</summary>
        public Lane? Lane { get; set; }
    }

    /// <summary>The due and running entries that share a limit.</summary>
    private sealed class Lane
    {
        public SortedSet<Slot> Waiting { get; } = new(ByTime);

        public int Running { get; set; }

        public int Limit { get; set; } = 1;
    }
}
