namespace GitOpsKafka.Backup.Kafka;

/// <summary>
/// Limits the average rate of bytes. Callers report bytes after they have transferred them, and then wait. Idle time
/// earns no credit. Thread-safe.
/// </summary>
internal sealed class ByteRateLimiter(long bytesPerSecond, TimeProvider time)
{
    /// <summary>How much of the time since the last wait counts as transfer time.</summary>
    private static readonly TimeSpan MaxTransferTime = TimeSpan.FromMilliseconds(100);

    private readonly Lock _gate = new();
    private readonly long _createdAt = time.GetTimestamp();
    private TimeSpan _paidUntil;

    public long BytesPerSecond => bytesPerSecond;

    /// <summary>Waits until the rate permits the bytes that have been transferred.</summary>
    public Task WaitAsync(long bytes, CancellationToken cancellationToken)
    {
        TimeSpan delay;
        lock (_gate)
        {
            var now = time.GetElapsedTime(_createdAt);
            if (_paidUntil < now - MaxTransferTime)
                _paidUntil = now - MaxTransferTime;
            _paidUntil += TimeSpan.FromSeconds((double)bytes / bytesPerSecond);
            delay = _paidUntil - now;
        }

        return delay > TimeSpan.Zero ? Task.Delay(delay, time, cancellationToken) : Task.CompletedTask;
    }
}
