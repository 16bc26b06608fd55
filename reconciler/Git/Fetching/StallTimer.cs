namespace GitOpsKafka.Reconciler.Git.Fetching;

/// <summary>
/// Cancels a poll when the Git server sends nothing for too long. A slow transfer may take any time, and local work
/// is not timed. Thread-safe. It may be used after disposal, because the Git thread can outlive a canceled poll.
/// </summary>
internal sealed class StallTimer(TimeSpan timeout, TimeProvider time) : IDisposable
{
    private readonly Lock _gate = new();
    private readonly CancellationTokenSource _source = new(timeout, time);
    private bool _isDisposed;

    public CancellationToken Token => _source.Token;

    public bool HasExpired => _source.IsCancellationRequested;

    /// <summary>Starts a new wait for the server.</summary>
    public void Restart() => ExpireAfter(timeout);

    /// <summary>Suspends the timer until the next <see cref="Restart"/>.</summary>
    public void Stop() => ExpireAfter(Timeout.InfiniteTimeSpan);

    public void Dispose()
    {
        lock (_gate)
        {
            _isDisposed = true;
            _source.Dispose();
        }
    }

    private void ExpireAfter(TimeSpan delay)
    {
        lock (_gate)
        {
            if (!_isDisposed)
                _source.CancelAfter(delay);
        }
    }
}
