using System.Diagnostics;

namespace GitOpsKafka.Tests.Support.Time;

/// <summary>The continuation queue of a <see cref="SimulationLoop"/>. It also detects work on other threads.</summary>
/// <param name="threadPoolTimeout">
/// How long to wait for work to return after the thread pool has started it; null rejects work on other threads.
/// </param>
internal sealed class LoopContext(int loopThreadId, TimeSpan? threadPoolTimeout, Random? shuffle)
    : SynchronizationContext
{
    // This is a monitor and not a Lock, because waiting for another thread needs a condition variable.
    private readonly object _lock = new();
    private readonly List<(SendOrPostCallback Callback, object? State)> _ready = [];
    private readonly List<(SendOrPostCallback Callback, object? State)> _foreign = [];
    private int _head;

    public override void Post(SendOrPostCallback d, object? state)
    {
        lock (_lock)
        {
            if (Environment.CurrentManagedThreadId == loopThreadId)
            {
                _ready.Add((d, state));
                return;
            }

            _foreign.Add((d, state));
            Monitor.Pulse(_lock);
        }
    }

    public override void Send(SendOrPostCallback d, object? state)
    {
        if (Environment.CurrentManagedThreadId != loopThreadId)
            throw new ForeignThreadException(Describe(state));
        d(state);
    }

    public override SynchronizationContext CreateCopy() => this;

    /// <summary>Runs one continuation.</summary>
    /// <returns>False if no continuation is ready.</returns>
    public bool RunOne()
    {
        (SendOrPostCallback Callback, object? State) next;
        lock (_lock)
        {
            EnqueueForeign();
            if (_head == _ready.Count)
                return false;
            next = Dequeue();
        }

        next.Callback(next.State);
        return true;
    }

    /// <summary>
    /// Called after each step. If the step queued work to the thread pool, this method rejects it or waits for it, so
    /// that the work returns at the same point in every run.
    /// </summary>
    public void WaitForThreadPool()
    {
        var (count, stackTrace) = ThreadPoolMonitor.ReadAndReset();
        if (count == 0)
            return;
        if (threadPoolTimeout is not { } timeout)
            throw new ForeignThreadException(
                $"work was queued to the thread pool, so the run is not deterministic:\n{stackTrace}"
            );
        // The pool starts items in order. Once it has started this marker, it has started all earlier items, however
        // busy the machine is.
        var hasStarted = false;
        ThreadPool.UnsafeQueueUserWorkItem(_ => Signal(ref hasStarted), null);
        ThreadPoolMonitor.ReadAndReset();
        lock (_lock)
        {
            while (_foreign.Count < count && !hasStarted)
                Monitor.Wait(_lock);
            for (
                var start = Stopwatch.GetTimestamp();
                _foreign.Count < count
                    && timeout - Stopwatch.GetElapsedTime(start) is var remaining
                    && remaining > TimeSpan.Zero;

            )
                Monitor.Wait(_lock, remaining);
        }
    }

    /// <summary>Waits in real time for a continuation from another thread.</summary>
    public bool WaitForForeign(TimeSpan time)
    {
        lock (_lock)
            return _foreign.Count > 0 || Monitor.Wait(_lock, time);
    }

    private void Signal(ref bool hasStarted)
    {
        lock (_lock)
        {
            hasStarted = true;
            Monitor.Pulse(_lock);
        }
    }

    private void EnqueueForeign()
    {
        if (_foreign.Count == 0)
            return;
        if (threadPoolTimeout is null)
            throw new ForeignThreadException(Describe(_foreign[0].State));
        // Several continuations can arrive together in any order. Sorting by name gives those of different code the
        // same order in every run.
        _ready.AddRange(_foreign.OrderBy(post => Describe(post.State), StringComparer.Ordinal));
        _foreign.Clear();
    }

    private (SendOrPostCallback Callback, object? State) Dequeue()
    {
        var index = shuffle is null ? _head : shuffle.Next(_head, _ready.Count);
        var next = _ready[index];
        _ready[index] = _ready[_head];
        _ready[_head++] = default;
        if (_head == _ready.Count || _head > 1024)
        {
            _ready.RemoveRange(0, _head);
            _head = 0;
        }

        return next;
    }

    private static string Describe(object? state) =>
        "a continuation came from another thread, so the run is not deterministic: "
        + $"{(state as Delegate)?.Target?.GetType().ToString() ?? state?.GetType().ToString() ?? "unknown"}";
}
