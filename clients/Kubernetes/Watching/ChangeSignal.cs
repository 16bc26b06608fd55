namespace GitOpsKafka.Clients.Kubernetes.Watching;

/// <summary>
/// Wakes the callers that wait for the next change. Changes that occur while no caller waits are coalesced. Each waiter
/// has its own task and nothing is queued to the thread pool, so the behavior is deterministic under a synchronization
/// context. Thread-safe.
/// </summary>
/// <param name="parent">A signal that is also raised for every change.</param>
public sealed class ChangeSignal(ChangeSignal? parent = null)
{
    private readonly Lock _gate = new();
    private List<Waiter> _waiters = [];
    private long _version;

    /// <summary>
    /// The number of changes so far. To miss no change, read it before reading the state, and then wait for a later
    /// version.
    /// </summary>
    public long Version => Interlocked.Read(ref _version);

    public void Raise()
    {
        foreach (var waiter in Advance())
            waiter.TrySetResult(Version);
        parent?.Raise();
    }

    /// <summary>
    /// Completes with the new version after the first change that follows the given version, or immediately if that
    /// change has already occurred.
    /// </summary>
    public async Task<long> WaitAsync(long afterVersion, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        var waiter = new Waiter(afterVersion);
        if (!TryAddWaiter(waiter))
            return Version;
        var registration = cancellationToken.UnsafeRegister(
            static (state, token) => ((Waiter)state!).TrySetCanceled(token),
            waiter
        );
        try
        {
            return await waiter.Task;
        }
        finally
        {
            registration.Unregister();
            lock (_gate)
                _waiters.Remove(waiter);
        }
    }

    private bool TryAddWaiter(Waiter waiter)
    {
        lock (_gate)
        {
            if (_version > waiter.AfterVersion)
                return false;
            _waiters.Add(waiter);
            return true;
        }
    }

    private List<Waiter> Advance()
    {
        lock (_gate)
        {
            Interlocked.Increment(ref _version);
            var ready = _waiters.FindAll(waiter => waiter.AfterVersion < _version);
            _waiters = _waiters.FindAll(waiter => waiter.AfterVersion >= _version);
            return ready;
        }
    }

    private sealed class Waiter(long afterVersion)
        : TaskCompletionSource<long>(TaskCreationOptions.RunContinuationsAsynchronously)
    {
        public long AfterVersion => afterVersion;
    }
}
