using GitOpsKafka.Core.Balancing;

namespace GitOpsKafka.Tests.Unit.Core.Balancing;

public sealed class PlacementReaderTests
{
    private static readonly PartitionId FirstPartition = new("orders", 0);

    [Fact]
    public void Moving_partition_is_placed_on_its_target_replicas()
    {
        var view = View(BrokerLogDirs(1, 0)) with
        {
            Reassignments = [new ReassignmentView(FirstPartition, [3, 1, 2], [3], [1])],
        };

        Assert.Equal([3, 2], Assert.Single(PlacementReader.Read(view).Partitions).Replicas.AsEnumerable());
    }

    [Fact]
    public void Partition_size_is_the_largest_replica_excluding_future_replicas()
    {
        var view = View(
            BrokerLogDirs(
                1,
                0,
                new ReplicaSize(FirstPartition, 100, 0, IsFuture: false),
                new ReplicaSize(FirstPartition, 900, 0, IsFuture: true)
            ),
            BrokerLogDirs(2, 0, new ReplicaSize(FirstPartition, 70, 30, IsFuture: false))
        );

        Assert.Equal(100, Assert.Single(PlacementReader.Read(view).Partitions).Bytes);
        Assert.Null(Assert.Single(PlacementReader.Read(View(BrokerLogDirs(1, 0))).Partitions).Bytes);
    }

    [Fact]
    public void Broker_capacity_reserves_a_tenth_of_the_disks()
    {
        var placement = PlacementReader.Read(
            View(BrokerLogDirs(1, 600, new ReplicaSize(FirstPartition, 50, 0, IsFuture: false)))
        );

        // 600 of 1000 free, minus 100 reserved, plus 50 used by replicas
        Assert.Equal(550, Assert.Single(placement.Brokers).Capacity);
    }

    [Fact]
    public void Broker_capacity_excludes_a_failed_disk()
    {
        var failed = new LogDirContents(new LogDirView("/failed", -1, -1, IsOffline: true), []);
        var healthy = new LogDirContents(
            new LogDirView("/data", 1000, 600, IsOffline: false),
            [new ReplicaSize(FirstPartition, 50, 0, IsFuture: false)]
        );
        var view = View(
            KeyValuePair.Create(
                1,
                (Observed<ImmutableArray<LogDirContents>>)
                    new Observed<ImmutableArray<LogDirContents>>.Known([healthy, failed])
            )
        );

        Assert.Equal(550, Assert.Single(PlacementReader.Read(view).Brokers).Capacity);
    }

    [Fact]
    public void Broker_that_does_not_report_its_disks_has_no_capacity_limit()
    {
        var view = View(
            KeyValuePair.Create(
                1,
                (Observed<ImmutableArray<LogDirContents>>)
                    new Observed<ImmutableArray<LogDirContents>>.Unknown("no answer")
            )
        );

        Assert.Null(Assert.Single(PlacementReader.Read(view).Brokers).Capacity);
        Assert.Equal([(1, "no answer")], PlacementReader.BrokersWithUnknownDisks(view));
    }

    private static KafkaPlacementView View(
        params KeyValuePair<int, Observed<ImmutableArray<LogDirContents>>>[] logDirs
    ) =>
        new(
            new KafkaView("id", 1, [.. logDirs.Select(broker => new BrokerView(broker.Key, "host", 9092, null))]),
            [new PartitionPlacement(FirstPartition, [1, 2])],
            [],
            logDirs.ToImmutableSortedDictionary()
        );

    private static KeyValuePair<int, Observed<ImmutableArray<LogDirContents>>> BrokerLogDirs(
        int broker,
        long usable,
        params ReplicaSize[] replicas
    ) =>
        KeyValuePair.Create(
            broker,
            (Observed<ImmutableArray<LogDirContents>>)
                new Observed<ImmutableArray<LogDirContents>>.Known([
                    new LogDirContents(new LogDirView("/data", 1000, usable, IsOffline: false), [.. replicas]),
                ])
        );
}
