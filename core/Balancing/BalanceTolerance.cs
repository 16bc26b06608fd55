namespace GitOpsKafka.Core.Balancing;

/// <summary>
/// How far a broker may deviate from its share before a goal moves anything, as a fraction of the share (0 or more).
/// Once a goal acts, it makes counts even and brings bytes and rates within half of the tolerance, so that they do not
/// exceed it again immediately. Immutable.
/// </summary>
public sealed record BalanceTolerance
{
    public static BalanceTolerance Default { get; } = new();

    /// <summary>
    /// The tolerance for the number of replicas, of leaders, and of replicas of one topic. A deviation of one is always
    /// tolerated. It does not apply to a request that drains or fills brokers. The default is 0.1.
    /// </summary>
    public double Counts { get; init; } = 0.1;

    /// <summary>
    /// The tolerance for bytes on disk. The default is 0.2, because disk usage fluctuates with retention.
    /// </summary>
    public double Bytes { get; init; } = 0.2;

    /// <summary>
    /// The tolerance for the bytes per second that leaders serve. A deviation of 1 MiB/s is always tolerated. The
    /// default is 0.2.
    /// </summary>
    public double BytesPerSecond { get; init; } = 0.2;

    /// <summary>The deviation of the bytes on disk that is always tolerated. The default is 0.</summary>
    public long MinBytes { get; init; }

    /// <summary>
    /// Returns one tolerance for all measures. The bytes of a nearly empty cluster are always uneven, so 1 GiB is
    /// tolerated, or less on a small broker.
    /// </summary>
    public static BalanceTolerance Uniform(double fraction, Placement placement) =>
        new()
        {
            Counts = fraction,
            Bytes = fraction,
            BytesPerSecond = fraction,
            MinBytes = Math.Min(1L << 30, placement.Brokers.Min(broker => broker.MaxShare / 50) ?? long.MaxValue),
        };
}
