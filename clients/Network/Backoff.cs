namespace GitOpsKafka.Clients.Network;

/// <summary>Delays that double with each retry, up to a limit. Immutable.</summary>
public sealed record Backoff(TimeSpan First, TimeSpan Max)
{
    /// <summary>The delays for a connection that many processes lose together. They are at most 30 s.</summary>
    public static Backoff Reconnect { get; } =
        new(TimeSpan.FromSeconds(0.2), TimeSpan.FromSeconds(20)) { Jitter = 0.5 };

    /// <summary>The largest fraction that is added at random, so that processes do not retry in lockstep.</summary>
    public double Jitter { get; init; }

    /// <param name="retries">The number of earlier retries, which is 0 after the first failure.</param>
    /// <param name="random">The source of the jitter; null for none.</param>
    public TimeSpan Delay(int retries, Random? random = null)
    {
        var ticks = Math.Min(First.Ticks * Math.Pow(2, retries), Max.Ticks);
        return TimeSpan.FromTicks((long)(ticks * (1 + (Jitter * (random?.NextDouble() ?? 0)))));
    }
}
