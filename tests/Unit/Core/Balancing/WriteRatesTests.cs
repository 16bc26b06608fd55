using GitOpsKafka.Core.Balancing;

namespace GitOpsKafka.Tests.Unit.Core.Balancing;

public sealed class WriteRatesTests
{
    private static readonly PartitionId FirstPartition = new("orders", 0);

    /// <summary>
    /// Each replica starts at 1000 bytes. The arguments are the sizes 10 seconds later, by broker id from 0.
    /// </summary>
    [Theory]
    [InlineData(3L, 1030)]
    [InlineData(0L, 1000, 1000, 1000)]
    [InlineData(3L, 1030, 1030, 100)] // retention shrank one replica
    [InlineData(3L, 100, 1030)]
    [InlineData(3L, 9000, 1030, 1030)] // one replica is catching up
    [InlineData(null, 100, 100, 1030)]
    public void Rate_is_the_upper_median_of_the_growth_of_the_replicas(long? expected, params int[] laterSizes) =>
        Assert.Equal(expected, Rate(View([.. laterSizes.Select(_ => 1000)]), View(laterSizes)));

    [Fact]
    public void Replicas_that_are_being_copied_do_not_count() =>
        Assert.Equal(
            3,
            Rate(
                View(1000, 200) with
                {
                    Reassignments = [new ReassignmentView(FirstPartition, [1, 0], [1], [0])],
                },
                View(1030, 900)
            )
        );

    private static long? Rate(KafkaPlacementView before, KafkaPlacementView after) =>
        WriteRates.Between(before, after, TimeSpan.FromSeconds(10)).TryGetValue(FirstPartition, out var rate)
            ? rate
            : null;

    private static KafkaPlacementView View(params int[] bytes) =>
        new(
            new KafkaView("id", 0, []),
            [],
            [],
            Enumerable
                .Range(0, bytes.Length)
                .ToImmutableSortedDictionary(broker => broker, broker => LogDirsWith(bytes[broker]))
        );

    private static Observed<ImmutableArray<LogDirContents>> LogDirsWith(long bytes) =>
        new Observed<ImmutableArray<LogDirContents>>.Known([
            new LogDirContents(
                new LogDirView("/data", 1 << 30, 1 << 29, IsOffline: false),
                [new ReplicaSize(FirstPartition, bytes, 0, IsFuture: false)]
            ),
        ]);
}
