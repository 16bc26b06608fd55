namespace GitOpsKafka.Clients.Kubernetes.Watching;

/// <summary>Tracks whether a cache is still in contact with the API server. Thread-safe.</summary>
internal sealed class WatchHealth(TimeProvider time)
{
    /// <summary>
    /// The limit exceeds the bookmark interval of about a minute, because a bookmark may be the first event after a
    /// failure.
    /// </summary>
    private static readonly TimeSpan MaxFailureDuration = TimeSpan.FromMinutes(2);

    /// <summary>The limit exceeds the maximum duration of a watch.</summary>
    private static readonly TimeSpan MaxIdleDuration = TimeSpan.FromMinutes(15);

    private long _lastContactTicks;
    private long _failingSinceTicks;

    public DateTimeOffset? LastContactAt => ReadTime(ref _lastContactTicks);

    public bool IsStale =>
        HasElapsed(LastContactAt, MaxIdleDuration) || HasElapsed(ReadTime(ref _failingSinceTicks), MaxFailureDuration);

    public void RecordContact()
    {
        Interlocked.Exchange(ref _lastContactTicks, time.GetUtcNow().UtcTicks);
        Interlocked.Exchange(ref _failingSinceTicks, 0);
    }

    public void RecordFailure() => Interlocked.CompareExchange(ref _failingSinceTicks, time.GetUtcNow().UtcTicks, 0);

    private bool HasElapsed(DateTimeOffset? since, TimeSpan limit) =>
        since is { } start && time.GetUtcNow() - start > limit;

    private static DateTimeOffset? ReadTime(ref long ticks) =>
        Interlocked.Read(ref ticks) is not 0 and var utcTicks ? new DateTimeOffset(utcTicks, TimeSpan.Zero) : null;
}
