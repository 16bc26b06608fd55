using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;

namespace GitOpsKafka.Tests.Unit.Core.Balancing;

/// <summary>Each broker has ten partitions of equal size, on its last volume. Sizes are in GiB.</summary>
public sealed class AutoRebalanceTests
{
    private const long GiB = 1L << 30;

    [Fact]
    public void Small_broker_is_filled_to_70_percent_at_most_and_then_nothing_moves()
    {
        var view = View(([1000], 400), ([200], 40));

        var loads = BytesAfterRebalance(view);

        Assert.InRange(loads[1], 100, 140);
        Assert.Empty(AutoRebalance.Advise(new AutoRebalancePolicy(), View(([1000], 310), ([200], 130))));
    }

    [Fact]
    public void Small_broker_that_is_nearly_full_is_skewed_although_it_has_the_average_bytes()
    {
        var advice = AutoRebalance.Advise(new AutoRebalancePolicy(), View(([1000], 170), ([200], 170)));

        Assert.StartsWith("broker 1 holds 170 GiB, but its share is 140 GiB", Assert.Single(advice).Reason);
    }

    [Fact]
    public void Broker_receives_only_what_fits_on_its_smallest_volume() =>
        Assert.InRange(BytesAfterRebalance(View(([1000], 400), ([100, 1000], 40)))[1], 41, 110);

    private static long[] BytesAfterRebalance(KafkaPlacementView view)
    {
        var placement = PlacementReader.ReadCautiously(view);
        var plan = Balancer.Plan(placement, BalanceRequest.Rebalance, BalanceTolerance.Uniform(0.1, placement));
        return [.. BrokerLoad.Of(placement.After(plan)).Select(load => load.Bytes / GiB)];
    }

    private static KafkaPlacementView View(params (long[] Volumes, long Used)[] brokers)
    {
        var ids = Enumerable.Range(0, brokers.Length).ToList();
        return new KafkaPlacementView(
            new KafkaView("cluster", null, [.. ids.Select(id => new BrokerView(id, "localhost", 9092, null))]),
            [
                .. ids.SelectMany(id =>
                    ReplicasOf(id).Select(replica => new PartitionPlacement(replica.Partition, [id]))
                ),
            ],
            [],
            ids.ToImmutableSortedDictionary(id => id, DirectoriesOf)
        );

        ImmutableArray<ReplicaSize> ReplicasOf(int id) =>
            [
                .. Enumerable
                    .Range(id * 10, 10)
                    .Select(number => new ReplicaSize(
                        new PartitionId("orders", number),
                        brokers[id].Used * GiB / 10,
                        0,
                        false
                    )),
            ];

        Observed<ImmutableArray<LogDirContents>> DirectoriesOf(int id) =>
            new Observed<ImmutableArray<LogDirContents>>.Known([
                .. from volume in brokers[id].Volumes.Index()
                let replicas = volume.Index == brokers[id].Volumes.Length - 1 ? ReplicasOf(id) : []
                let free = (volume.Item * GiB) - replicas.Sum(replica => replica.Bytes)
                select new LogDirContents(
                    new LogDirView($"/data-{volume.Index}", volume.Item * GiB, free, false),
                    replicas
                ),
            ]);
    }
}
