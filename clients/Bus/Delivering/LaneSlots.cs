namespace GitOpsKafka.Clients.Bus.Delivering;

/// <summary>
/// A first-in, first-out semaphore whose limit can change. A lower limit takes effect as slots are released.
/// Thread-safe.
/// </summary>
/// <param name="getLimit">Returns the current number of slots, at least 1.</param>
internal sealed class LaneSlots(Func<int> getLimit)
{
    private readonly Lock _sync = new();
    private readonly Queue<TaskCompletionSource> _waiters = new();
    private int _taken;

    public int Limit => getLimit();

    /// <summary>Completes when the caller holds a slot, which it must release.</summary>
    /// <exception cref="OperationCanceledException">The wait was canceled, and the caller holds no slot.</exception>
    public async Task TakeAsync(CancellationToken cancellationToken)
    {
        var waiter = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_sync)
        {
            _waiters.Enqueue(waiter);
            GrantFreeSlots();
        }

        if (waiter.Task.IsCompleted)
            return;
        await using var registration = cancellationToken.Register(() => waiter.TrySetCanceled(cancellationToken));
        await waiter.Task;
    }

    public void Release()
    {
        lock (_sync)
        {
            _taken--;
            GrantFreeSlots();
        }
    }

    private void GrantFreeSlots()
    {
        var limit = Limit;
        while (_taken < limit && _waiters.TryDequeue(out var waiter))
        {
            if (waiter.TrySetResult())
                _taken++;
        }
    }
}
