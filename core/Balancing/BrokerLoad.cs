namespace GitOpsKafka.Core.Balancing;

/// <summary>The load on one broker. Immutable.</summary>
/// <param name="Leaders">The number of partitions for which the broker is the preferred leader.</param>
/// <param name="Bytes">The total size of the broker's replicas whose size is known.</param>
public sealed record BrokerLoad(PlacementBroker Broker, int Replicas, int Leaders, long Bytes)
{
    /// <summary>Returns the load of every broker in the placement, ordered by broker ID.</summary>
    public static ImmutableArray<BrokerLoad> Of(Placement placement)
    {
        var replicas = placement
            .Partitions.SelectMany(partition =>
                partition.Replicas.Select(
                    (broker, index) => (Broker: broker, IsFirst: index == 0, Bytes: partition.Bytes ?? 0)
                )
            )
            .ToLookup(replica => replica.Broker);
        return
        [
            .. placement
                .Brokers.OrderBy(broker => broker.Id)
                .Select(broker => new BrokerLoad(
                    broker,
                    replicas[broker.Id].Count(),
                    replicas[broker.Id].Count(replica => replica.IsFirst),
                    replicas[broker.Id].Sum(replica => replica.Bytes)
                )),
        ];
    }
}
