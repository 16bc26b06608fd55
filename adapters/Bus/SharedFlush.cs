using System.Runtime.ExceptionServices;

namespace GitOpsKafka.Adapters.Bus;

/// <summary>
/// Implements group commit: one flush covers all batches that were appended before it started. Thread-safe.
/// </summary>
internal sealed class SharedFlush : IDisposable
{
    private readonly SemaphoreSlim _mutex = new(1, 1);
    private long _lastAppended;
    private long _lastFlushed;
    private ExceptionDispatchInfo? _failure;

    /// <summary>Records that a batch was appended.</summary>
    /// <returns>The number of the batch.</returns>
    public long RecordAppend() => Interlocked.Increment(ref _lastAppended);

    /// <summary>
    /// Returns when the batch is on disk, through this caller's flush or another caller's. After a flush has failed,
    /// every call that needs a flush rethrows that exception.
    /// </summary>
    public Task FlushThroughAsync(long batch, Action flush) => RunExclusiveAsync(batch, () => FlushUnlessFailed(flush));

    /// <summary>Runs an action that writes all appended batches to a new file, while no flush is in progress.</summary>
    public Task ReplaceAsync(Action replace) => RunExclusiveAsync(long.MaxValue, replace);

    public void Dispose() => _mutex.Dispose();

    /// <summary>
    /// Flushes, unless an earlier flush failed. A second attempt could falsely report success to the callers that
    /// waited behind the first.
    /// </summary>
    private void FlushUnlessFailed(Action flush)
    {
        _failure?.Throw();
        try
        {
            flush();
        }
        catch (Exception exception)
        {
            _failure = ExceptionDispatchInfo.Capture(exception);
            throw;
        }
    }

    private async Task RunExclusiveAsync(long batch, Action write)
    {
        // The wait is not cancelable. The events are already appended and will be sent, so the caller must receive the
        // result.
        await _mutex.WaitAsync(CancellationToken.None);
        try
        {
            if (_lastFlushed >= batch)
                return;
            var appended = Volatile.Read(ref _lastAppended);
            write();
            _lastFlushed = appended;
        }
        finally
        {
            _mutex.Release();
        }
    }
}
