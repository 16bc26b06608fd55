namespace GitOpsKafka.Cli.Simulation.Time;

/// <summary>
/// An auto-reset event for one waiter. A signal before the wait is remembered, and several signals coalesce. Unlike a
/// channel, which cancels through the thread pool, it stays on the simulation's thread when the wait is canceled.
/// Thread-safe. Setting it never runs the waiter's code synchronously.
/// </summary>
internal sealed class WakeSignal
{
    private readonly Lock _lock = new();
    private TaskCompletionSource? _waiter;
    private bool _isSet;

    public void Set()
    {
        lock (_lock)
        {
            _isSet = _waiter is null || !_waiter.TrySetResult();
            _waiter = null;
        }
    }

    public async Task WaitAsync(CancellationToken cancellationToken)
    {
        var waiter = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_lock)
        {
            if (_isSet)
            {
                _isSet = false;
                return;
            }

            _waiter = waiter;
        }

        using var registration = cancellationToken.Register(() => waiter.TrySetCanceled(cancellationToken));
        await waiter.Task;
    }
}
