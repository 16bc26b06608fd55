namespace GitOpsKafka.Tests.Support.Faults;

/// <summary>
/// The probability of each fault per call, from 0 to 1, and the maximum delays. All probabilities are zero by default.
/// Immutable.
/// </summary>
public sealed record FaultRates
{
    public static FaultRates None { get; } = new();

    /// <summary>
    /// The probability that a call fails without any effect, as with HTTP 503 or an unreachable broker.
    /// </summary>
    public double Unavailable { get; init; }

    /// <summary>The probability that a call takes effect but its response is lost.</summary>
    public double LostResponse { get; init; }

    /// <summary>The probability that a write to Kubernetes conflicts with another write (HTTP 409).</summary>
    public double Conflict { get; init; }

    /// <summary>The probability that a call is delayed by up to <see cref="MaxLatency"/>.</summary>
    public double Latency { get; init; }

    public TimeSpan MaxLatency { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>The probability, per watch event, that the connection closes.</summary>
    public double WatchBreak { get; init; }

    /// <summary>The probability, per watch event, that the resource version has expired (HTTP 410).</summary>
    public double WatchExpired { get; init; }

    /// <summary>
    /// The probability, per watch event, that this event and all later ones are delayed by up to
    /// <see cref="MaxWatchLag"/>.
    /// </summary>
    public double WatchLag { get; init; }

    public TimeSpan MaxWatchLag { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The probability that the process crashes, either before or after the call takes effect.</summary>
    public double Crash { get; init; }
}
