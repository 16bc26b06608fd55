using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Cli.Simulation.Kafka.Replicas;

/// <summary>
/// Computes how long it takes to copy replicas to a broker. A broker receives one replica at a time at network speed,
/// or at the throttle rate if the replica is throttled. Guarded by the cluster's lock.
/// </summary>
/// <param name="minPartitionBytes">
/// The size of the smallest partition in bytes. The largest is eight times as large.
/// </param>
internal sealed class SimulatedReplicaTransfer(SimulatedSettings settings, long minPartitionBytes)
{
    private const double NetworkBytesPerSecond = 100 << 20;

    private readonly Dictionary<int, DateTimeOffset> _busyUntil = [];

    /// <summary>Returns the size of a partition, which is constant because no records are produced.</summary>
    public long SizeOf(string topic, int partition) => (1 + ((topic.Length + partition) % 8)) * minPartitionBytes;

    /// <summary>Queues the partition on each of the brokers.</summary>
    /// <returns>The time at which the last broker has the complete partition.</returns>
    public DateTimeOffset ScheduleTransfer(
        SimulatedTopic topic,
        int partition,
        IEnumerable<int> brokers,
        DateTimeOffset now
    )
    {
        var completesAt = now;
        foreach (var broker in brokers)
        {
            var startsAt = _busyUntil.GetValueOrDefault(broker) is var freeAt && freeAt > now ? freeAt : now;
            _busyUntil[broker] =
                startsAt
                + TimeSpan.FromSeconds(SizeOf(topic.Name, partition) / BytesPerSecond(topic, partition, broker));
            completesAt = _busyUntil[broker] > completesAt ? _busyUntil[broker] : completesAt;
        }

        return completesAt;
    }

    /// <summary>Returns the rate at which a broker copies between its log directories.</summary>
    public double LogDirRateOf(int broker) =>
        settings.ForBroker(broker).GetValueOrDefault(MoveThrottle.LogDirRate)?.PerBroker is { } rate
            ? double.Parse(rate, CultureInfo.InvariantCulture)
            : NetworkBytesPerSecond;

    private double BytesPerSecond(SimulatedTopic topic, int partition, int broker) =>
        topic.Config.GetValueOrDefault(MoveThrottle.FollowerReplicas)?.Split(',').Contains($"{partition}:{broker}")
            == true
        && settings.ForBroker(broker).GetValueOrDefault(MoveThrottle.FollowerRate)?.PerBroker is { } rate
            ? Math.Min(NetworkBytesPerSecond, double.Parse(rate, CultureInfo.InvariantCulture))
            : NetworkBytesPerSecond;
}
