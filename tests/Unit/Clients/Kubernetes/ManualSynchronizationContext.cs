namespace GitOpsKafka.Tests.Unit.Clients.Kubernetes;

/// <summary>
/// A synchronization context that runs posted callbacks on the test's thread, and only when the test calls
/// <see cref="Drain"/>. Nothing runs in the background.
/// </summary>
internal sealed class ManualSynchronizationContext : SynchronizationContext, IDisposable
{
    private readonly Queue<Action> _posted = new();
    private readonly SynchronizationContext? _previous = Current;

    public ManualSynchronizationContext() => SetSynchronizationContext(this);

    /// <summary>The number of posted callbacks that have not run yet.</summary>
    public int PendingCount
    {
        get
        {
            lock (_posted)
                return _posted.Count;
        }
    }

    public override void Post(SendOrPostCallback d, object? state)
    {
        lock (_posted)
            _posted.Enqueue(() => d(state));
    }

    public void Drain()
    {
        while (true)
        {
            Action next;
            lock (_posted)
            {
                if (!_posted.TryDequeue(out next!))
                    return;
            }

            next();
        }
    }

    public void Dispose() => SetSynchronizationContext(_previous);
}
