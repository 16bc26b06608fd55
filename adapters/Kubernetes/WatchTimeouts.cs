namespace GitOpsKafka.Adapters.Kubernetes;

/// <summary>
/// Chooses a random duration of 5 to 10 minutes for each watch, so that the watches do not all restart at the same
/// time. Thread-safe.
/// </summary>
internal sealed class WatchTimeouts(TimeProvider time, Random random)
{
    /// <summary>
    /// The time after the requested duration at which a connection that is still open is considered dead.
    /// </summary>
    private static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(30);

    public TimeSpan NextDuration()
    {
        lock (random)
            return TimeSpan.FromSeconds(random.Next(300, 601));
    }

    public CancellationTokenSource CreateDeadline(TimeSpan duration) => new(duration + GracePeriod, time);
}
