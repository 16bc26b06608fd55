using System.Runtime.ExceptionServices;

namespace GitOpsKafka.Clients.Bus.Spooling;

/// <summary>
/// Implements group commit: one flush covers all batches that were appended before it started, and their callers
/// continue together. Thread-safe.
/// </summary>
internal sealed class SharedFlush : IDisposable
{
    private readonly Lock _sync = new();

    // No wait for this mutex is cancelable. The events are already appended and will be sent, so their callers must
    // receive the result.
    private readonly SemaphoreSlim _fileMutex = new(1, 1);
    private Task? _nextFlush;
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
    public Task FlushThroughAsync(long batch, Action flush)
    {
        lock (_sync)
            return Volatile.Read(ref _lastFlushed) >= batch
                ? Task.CompletedTask
                : _nextFlush ??= FlushForGroupAsync(flush);
    }

    /// <summary>Runs an action that writes all appended batches to a new file, while no flush is in progress.</summary>
    public async Task ReplaceAsync(Action replace)
    {
        await _fileMutex.WaitAsync(CancellationToken.None);
        try
        {
            var appended = Volatile.Read(ref _lastAppended);
            replace();
            Volatile.Write(ref _lastFlushed, appended);
        }
        finally
        {
            _fileMutex.Release();
        }
    }

    public void Dispose() => _fileMutex.Dispose();

    /// <summary>Flushes for this caller and for all that arrive before the flush starts.</summary>
    private async Task FlushForGroupAsync(Action flush)
    {
        // Let the work that is already queued in the thread pool append first. In a burst, it then shares this flush.
        await Task.Yield();
        await _fileMutex.WaitAsync(CancellationToken.None);
        try
        {
            lock (_sync)
                _nextFlush = null;
            var appended = Volatile.Read(ref _lastAppended);
            if (_lastFlushed >= appended)
                return;
            FlushUnlessFailed(flush);
            Volatile.Write(ref _lastFlushed, appended);
        }
        finally
        {
            _fileMutex.Release();
        }
    }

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
}
