using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Core.Balancing;

/// <summary>Estimates the write rate of each partition from the growth of its replicas. Pure.</summary>
public static class WriteRates
{
    /// <summary>
    /// The minimum time between the two samples. Over a shorter time, a burst would be mistaken for the sustained rate.
    /// </summary>
    public static TimeSpan MinSampleInterval { get; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Computes the rates from the upper median of the growth of each partition's replicas, because retention may have
    /// truncated one replica and another may be catching up.
    /// </summary>
    /// <param name="elapsed">The time between the two views, greater than zero.</param>
    /// <returns>
    /// The bytes per second, 0 or more. Partitions that shrank, or that no broker reported in both views, are omitted.
    /// </returns>
    public static ImmutableDictionary<PartitionId, long> Between(
        KafkaPlacementView before,
        KafkaPlacementView after,
        TimeSpan elapsed
    )
    {
        var copying = before
            .Reassignments.SelectMany(move => move.Adding.Select(broker => (broker, move.Partition)))
            .ToHashSet();
        var laterSizes = RemainingMoves.ReplicaSizes(after.LogDirs);
        var rates = ImmutableDictionary.CreateBuilder<PartitionId, long>();
        foreach (var replicas in RemainingMoves.ReplicaSizes(before.LogDirs))
        {
            var growths = replicas
                .Where(replica => !copying.Contains((replica.Broker, replica.Partition)))
                .Join(
                    laterSizes[replicas.Key],
                    earlier => earlier.Broker,
                    later => later.Broker,
                    (earlier, later) => later.Bytes - earlier.Bytes
                )
                .Order()
                .ToArray();
            if (growths.Length > 0 && growths[growths.Length / 2] is >= 0 and var growth)
                rates[replicas.Key] = (long)(growth / elapsed.TotalSeconds);
        }

        return rates.ToImmutable();
    }
}
