namespace GitOpsKafka.Worker.Runner.Reporting;

/// <summary>
/// Measures how fast the amount of data that remains to be copied decreases. Not thread-safe; held only in memory.
/// </summary>
internal sealed class CopyRateMeter
{
    /// <summary>
    /// The longest estimate. A slower copy counts as stalled, and the range of a <see cref="TimeSpan"/> is limited.
    /// </summary>
    private static readonly TimeSpan MaxEstimate = TimeSpan.FromDays(365);

    private long _startedAt;
    private long _initialBytes;

    /// <param name="partitions">The names of the partitions that are being copied, for display.</param>
    public CopyProgressData Measure(long remainingBytes, string partitions, TimeProvider time)
    {
        if (remainingBytes > _initialBytes)
            (_initialBytes, _startedAt) = (remainingBytes, time.GetTimestamp());
        var rate = (_initialBytes - remainingBytes) / Math.Max(0.001, time.GetElapsedTime(_startedAt).TotalSeconds);
        var seconds = remainingBytes / rate;
        return seconds <= MaxEstimate.TotalSeconds
            ? new CopyProgressData(remainingBytes, (long)rate, (long)Math.Ceiling(seconds), partitions)
            : new CopyProgressData(remainingBytes, null, null, partitions);
    }

    /// <returns>A suffix such as <c>; 3.1 GiB left at 48 MiB/s, about 00:01:07</c>; empty if nothing remains.</returns>
    public string Describe(long remainingBytes, TimeProvider time) =>
        remainingBytes == 0 ? "" : $"; {Measure(remainingBytes, "", time)}";
}
