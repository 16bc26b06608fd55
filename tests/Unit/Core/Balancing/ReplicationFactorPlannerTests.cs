using GitOpsKafka.Core.Balancing;
using static GitOpsKafka.Tests.Unit.Core.Balancing.Placements;

namespace GitOpsKafka.Tests.Unit.Core.Balancing;

public sealed class ReplicationFactorPlannerTests
{
    [Fact]
    public void New_replicas_go_to_the_brokers_with_the_fewest_replicas_of_the_topic()
    {
        var plan = ReplicationFactorPlanner.Plan(
            new Placement(Brokers(4), [CreatePartition(0, 0), CreatePartition(1, 1)]),
            "orders",
            2,
            []
        );

        Assert.Equal(
            [
                "orders-0: 0 → 0, 2 (the desired replication factor is 2)",
                "orders-1: 1 → 1, 3 (the desired replication factor is 2)",
            ],
            plan.Moves.Select(move => move.ToString())
        );
        Assert.Equal((2, 2 * Gi), (plan.Replicas, plan.Bytes));
    }

    [Fact]
    public void New_replicas_prefer_other_racks_over_the_least_loaded_broker()
    {
        int[] busy = [1, 2, 4, 5];
        var placement = new Placement(
            Brokers(6, racks: 3),
            [CreatePartition(0, 0), .. busy.Select((broker, id) => new PlacedPartition("payments", id, [broker]))]
        );

        var move = Assert.Single(ReplicationFactorPlanner.Plan(placement, "orders", 3, []).Moves);

        Assert.Equal<int>([0, 1, 2], move.To);
    }

    [Fact]
    public void New_replicas_go_to_brokers_with_enough_capacity()
    {
        ImmutableArray<PlacementBroker> brokers =
        [
            new(0, null),
            new(1, null) { Capacity = Gi / 2 },
            new(2, null) { Capacity = Gi },
        ];
        var placement = new Placement(brokers, [CreatePartition(0, 0)]);

        Assert.Equal<int>([0, 2], Assert.Single(ReplicationFactorPlanner.Plan(placement, "orders", 2, []).Moves).To);
        var blocked = ReplicationFactorPlanner.Plan(placement, "orders", 3, []);
        Assert.True(blocked.IsEmpty);
        Assert.Equal(
            "orders: no eligible broker has 1 GiB of free disk space for partition 0",
            Assert.Single(blocked.Blocked).ToString()
        );
    }

    [Fact]
    public void Replication_factor_above_the_broker_count_is_blocked()
    {
        var placement = new Placement(Brokers(4), [CreatePartition(0, 0), CreatePartition(1, 1)]);

        Assert.Equal(
            "orders: replication factor 4 exceeds the 3 brokers available",
            Assert.Single(ReplicationFactorPlanner.Plan(placement, "orders", 4, [3]).Blocked).ToString()
        );
        Assert.Empty(ReplicationFactorPlanner.Plan(placement, "orders", 1, [1, 2, 3]).Blocked);
    }

    [Theory]
    [InlineData(new[] { 0, 3, 1 }, 2, -1, new[] { 0, 1 })] // 0 and 3 share a rack, and 0 is the leader
    [InlineData(new[] { 0, 1, 2 }, 2, 1, new[] { 0, 2 })] // 1 is being removed
    [InlineData(new[] { 1, 0, 2 }, 2, 1, new[] { 0, 2 })] // 1 is being removed, although it is the leader
    [InlineData(new[] { 0, 1, 2 }, 1, -1, new[] { 0 })]
    public void Lower_replication_factor_removes_the_least_useful_replicas(
        int[] from,
        int factor,
        int leaving,
        int[] to
    )
    {
        var move = Assert.Single(
            ReplicationFactorPlanner
                .Plan(new Placement(Brokers(6, racks: 3), [CreatePartition(0, from)]), "orders", factor, [leaving])
                .Moves
        );

        Assert.Equal<int>(to, move.To);
        Assert.Equal((0, 0L), (move.Added.Length, move.Bytes));
    }

    [Fact]
    public void Any_replication_factor_is_reached_with_the_minimum_of_copying()
    {
        foreach (var random in Enumerable.Range(0, 200).Select(seed => new Random(seed)))
        {
            var placement = Uneven(random);
            var factor = random.Next(1, Math.Min(6, placement.Brokers.Length) + 1);
            var racks = placement.Brokers.Select(broker => broker.Rack).Distinct().Count();

            var plan = ReplicationFactorPlanner.Plan(placement, "topic-0", factor, []);
            var after = placement.After(plan);

            Assert.All(placement.Partitions.Zip(after.Partitions).Where(pair => pair.First.Topic == "topic-0"), pair =>
            {
                var (before, changed) = pair;
                Assert.Equal(factor, changed.Replicas.Distinct().Count());
                Assert.Equal(
                    Math.Min(factor, before.Replicas.Length),
                    changed.Replicas.Intersect(before.Replicas).Count()
                );
                Assert.Equal(before.Replicas[0], changed.Replicas[0]);
                Assert.Equal(
                    Math.Min(
                        Math.Min(racks, factor),
                        placement.RackCount(before) + Math.Max(0, factor - before.Replicas.Length)
                    ),
                    after.RackCount(changed)
                );
            });
            Assert.True(ReplicationFactorPlanner.Plan(after, "topic-0", factor, []).IsEmpty);
            Assert.Equal(
                plan.Moves.Select(move => move.ToString()),
                ReplicationFactorPlanner
                    .Plan(placement.Shuffled(random), "topic-0", factor, [])
                    .Moves.Select(move => move.ToString())
            );
        }
    }

    private static PlacedPartition CreatePartition(int id, params int[] replicas) =>
        new("orders", id, [.. replicas]) { Bytes = Gi };
}
