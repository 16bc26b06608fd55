namespace GitOpsKafka.Tests.Support.Time;

/// <summary>
/// A clock that moves only when it is advanced. Timers fire in order of their due time, and then in the order in which
/// they were set. Thread-safe. Callbacks run on the thread that advances the clock, outside the lock.
/// </summary>
public sealed class VirtualClock(DateTimeOffset start) : TimeProvider
{
    private readonly Lock _lock = new();
    private readonly PriorityQueue<Alarm, (long Due, long Order)> _alarms = new();
    private long _elapsed;
    private long _order;

    /// <summary>Starts on January 1, 2026, so that the times in traces are the same in every run.</summary>
    public VirtualClock()
        : this(new DateTimeOffset(2026, 1, 1, 0, 0, 0, TimeSpan.Zero)) { }

    public TimeSpan Elapsed => TimeSpan.FromTicks(Interlocked.Read(ref _elapsed));

    public override TimeZoneInfo LocalTimeZone => TimeZoneInfo.Utc;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override DateTimeOffset GetUtcNow() => start + Elapsed;

    public override long GetTimestamp() => Interlocked.Read(ref _elapsed);

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new VirtualTimer(this, callback, state);
        timer.Change(dueTime, period);
        return timer;
    }

    /// <summary>Advances the clock, and fires each timer that becomes due at its own due time.</summary>
    public void Advance(TimeSpan duration)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(duration, TimeSpan.Zero);
        var until = Interlocked.Read(ref _elapsed) + duration.Ticks;
        while (FireNext(until)) { }

        Interlocked.Exchange(ref _elapsed, until);
    }

    /// <summary>Advances the clock to the next timer and fires it.</summary>
    /// <returns>False if no timer is set, in which case the clock does not move.</returns>
    internal bool FireNext() => FireNext(long.MaxValue);

    internal void Schedule(VirtualTimer timer, long version, TimeSpan due)
    {
        lock (_lock)
            _alarms.Enqueue(new Alarm(timer, version), (_elapsed + due.Ticks, _order++));
    }

    private bool FireNext(long until)
    {
        Alarm alarm;
        lock (_lock)
        {
            DropStale();
            if (!_alarms.TryPeek(out alarm, out var priority) || priority.Due > until)
                return false;
            _alarms.Dequeue();
            _elapsed = Math.Max(_elapsed, priority.Due);
        }

        alarm.Timer.Fire(alarm.Version);
        return true;
    }

    /// <summary>
    /// Drops the alarms of timers that were changed or disposed, so that they do not advance the clock.
    /// </summary>
    private void DropStale()
    {
        while (_alarms.TryPeek(out var alarm, out _) && !alarm.Timer.IsCurrent(alarm.Version))
            _alarms.Dequeue();
    }

    private readonly record struct Alarm(VirtualTimer Timer, long Version);
}
