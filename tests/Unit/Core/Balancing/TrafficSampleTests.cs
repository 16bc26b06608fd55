using GitOpsKafka.Core.Balancing;

namespace GitOpsKafka.Tests.Unit.Core.Balancing;

public sealed class TrafficSampleTests
{
    private static readonly PartitionId Orders = new("orders", 0);

    [Theory]
    [InlineData("writes", 11_000, 100, 1_200, 1_100, 100)]
    [InlineData("writes and reads", 11_000, 100, 1_200, 1_200, 200)]
    [InlineData("retention", 5_000, 700, 1_200, 1_100, 100)]
    [InlineData("deleted records", 11_000, 1_199, 1_200, 1_200, 200)]
    [InlineData("a group that is reset", 11_000, 100, 1_200, 100, 100)]
    [InlineData("a position beyond the end", 11_000, 100, 1_200, 9_000, 200)]
    [InlineData("a recreated topic", 50, 0, 5, 0, -1)]
    public void Rate_counts_the_bytes_that_clients_wrote_and_read(
        string change,
        long bytes,
        long start,
        long end,
        long position,
        long expected
    )
    {
        var rates = Sample(bytes, start, end, position)
            .RatesSince(Sample(10_000, 100, 1_100, 1_100), TimeSpan.FromSeconds(10));

        Assert.Equal((change, expected), (change, rates.GetValueOrDefault(Orders, -1)));
    }

    private static TrafficSample Sample(long bytes, long start, long end, long position)
    {
        var group = new ConsumerGroupView(
            "billing",
            RebalanceProtocol.Classic,
            "Stable",
            new Observed<ImmutableArray<GroupMember>>.Known([]),
            new Observed<IReadOnlyDictionary<PartitionId, long>>.Known(
                new Dictionary<PartitionId, long> { [Orders] = position }
            )
        );
        return new TrafficSample(
            new Placement([], [new PlacedPartition(Orders.Topic, 0, [0]) { Bytes = bytes }]),
            new Dictionary<PartitionId, Observed<OffsetRange>>
            {
                [Orders] = new Observed<OffsetRange>.Known(new OffsetRange(start, end)),
            },
            new ConsumerGroupsView([group], null)
        );
    }
}
