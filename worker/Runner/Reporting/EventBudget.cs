namespace GitOpsKafka.Worker.Runner.Reporting;

/// <summary>
/// Decides which changes get Normal Kubernetes events, with one token bucket for each parent and kind. The events of a
/// bulk change would cost more requests than the change itself, and the audit log records every change. Warnings are
/// never limited. Thread-safe.
/// </summary>
internal sealed class EventBudget(TimeProvider time)
{
    /// <summary>The number of consecutive changes that get events.</summary>
    public const int Burst = 25;

    /// <summary>The time after which one more change gets events.</summary>
    private static readonly TimeSpan RefillInterval = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<(ResourceKey Parent, string Kind), Bucket> _buckets = new();

    /// <returns>False if the change must not record Normal events.</returns>
    public bool TryTake(ResourceKey parent, string kind)
    {
        var bucket = _buckets.GetOrAdd((parent, kind), static _ => new Bucket());
        lock (bucket.Gate)
        {
            var now = time.GetTimestamp();
            if (bucket.UpdatedAt is { } updatedAt)
                bucket.Tokens = Math.Min(Burst, bucket.Tokens + (time.GetElapsedTime(updatedAt, now) / RefillInterval));
            bucket.UpdatedAt = now;
            if (bucket.Tokens < 1)
                return false;
            bucket.Tokens--;
            return true;
        }
    }

    private sealed class Bucket
    {
        public Lock Gate { get; } = new();

        public double Tokens { get; set; } = Burst;

        public long? UpdatedAt { get; set; }
    }
}
