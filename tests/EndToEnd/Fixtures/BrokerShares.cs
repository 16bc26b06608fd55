using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Core.Balancing;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>The load of each broker as Kafka reports it, compared with the broker's fair share. Immutable.</summary>
/// <param name="Topics">All topics, including the internal ones.</param>
internal sealed record BrokerShares(Placement Placement, ImmutableArray<TopicView> Topics)
{
    public ImmutableArray<BrokerLoad> Loads { get; } = BrokerLoad.Of(Placement);

    public static async Task<BrokerShares> ReadAsync(KafkaAdmin admin)
    {
        var placement = PlacementReader.Read(await admin.DescribePlacementAsync(CancellationToken.None));
        var names = placement.Partitions.Select(partition => partition.Topic).Distinct(StringComparer.Ordinal).ToList();
        return new BrokerShares(
            placement,
            [.. (await admin.DescribeTopicsAsync(names, CancellationToken.None)).Values]
        );
    }

    /// <summary>
    /// Asserts that the replica count of each broker is within one of its share, and that every partition spans as many
    /// racks as possible.
    /// </summary>
    /// <param name="leaderTolerance">How far the leader count of a broker may differ from its share.</param>
    public void AssertEven(int leaderTolerance)
    {
        var leaderCounts = Topics
            .SelectMany(topic => topic.Partitions)
            .CountBy(partition => partition.Leader ?? -1)
            .ToDictionary();
        var leaderShare = (double)Placement.Partitions.Length / Loads.Length;
        Assert.All(Loads, load =>
        {
            var share = FairShare(load, other => other.Replicas);
            Assert.InRange(load.Replicas, share - 1, share + 1);
            Assert.InRange(
                leaderCounts.GetValueOrDefault(load.Broker.Id),
                leaderShare - leaderTolerance,
                leaderShare + leaderTolerance
            );
        });
        var racks = Loads.ToDictionary(load => load.Broker.Id, load => load.Broker.Rack);
        var rackCount = racks.Values.Distinct().Count();
        Assert.All(Placement.Partitions, partition =>
            Assert.Equal(
                Math.Min(rackCount, partition.Replicas.Length),
                partition.Replicas.Select(id => racks[id]).Distinct().Count()
            )
        );
    }

    /// <summary>
    /// Returns the bytes on brokers that were empty, divided by the minimum that any plan must copy to give them their
    /// share. If the other brokers already had a replica of every partition, no other data can have been copied.
    /// </summary>
    public double CopiedBytesRatio(params int[] brokers)
    {
        var newBrokers = Loads.Where(load => brokers.Contains(load.Broker.Id)).ToList();
        return newBrokers.Sum(load => load.Bytes) / newBrokers.Sum(load => FairShare(load, other => other.Bytes));
    }

    public override string ToString() =>
        string.Join(
            "; ",
            Loads.Select(load =>
                $"broker {load.Broker.Id} in {load.Broker.Rack ?? "no rack"}: "
                + $"{load.Replicas} replicas, {load.Leaders} preferred leaders, {ByteSize.Format(load.Bytes)}"
            )
        );

    /// <summary>
    /// Returns a broker's fair share of an amount. All racks get equal parts, because each partition has a replica in
    /// each rack, and the brokers of a rack divide its part. A cluster without racks counts as one rack.
    /// </summary>
    private double FairShare(BrokerLoad load, Func<BrokerLoad, double> amount) =>
        Loads.Sum(amount)
        / Loads.Select(other => other.Broker.Rack).Distinct().Count()
        / Loads.Count(other => other.Broker.Rack == load.Broker.Rack);
}
