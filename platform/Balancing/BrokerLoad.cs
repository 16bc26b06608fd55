using System.Collections.Immutable;

namespace GitOpsKafka.Platform.Balancing;

/// <summary>The load on one broker. Immutable.</summary>
/// <param name="Leaders">The number of partitions for which the broker is the preferred leader.</param>
/// <param name="Bytes">The total size of the broker's replicas whose size is known.</param>
public sealed record BrokerLoad(PlacementBroker Broker, int Replicas, int Leaders, long Bytes)
{
    /// <summary>Returns the load of every broker in the placement, ordered by broker ID.</summary>
    public static ImmutableArray<BrokerLoad> Of(Placement placement)
    {
        var index = new PlacementIndex(placement, BalanceRequest.Rebalance);
        var totals = new Assignment(index);
        return
        [
            .. from broker in placement.Brokers
            orderby broker.Id
            let position = index.BrokerIds.IndexOf(broker.Id)
            select new BrokerLoad(
                broker,
                totals.ReplicaCount(position),
                totals.Leaders[position],
                totals.Bytes[position]
            ),
        ];
    }
}
