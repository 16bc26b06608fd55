using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Balancing.Moves;
using static GitOpsKafka.Tests.Unit.Core.Balancing.Placements;

namespace GitOpsKafka.Tests.Unit.Core.Balancing;

public sealed class BalancerTests
{
    [Fact]
    public void Even_placement_needs_no_moves() =>
        Assert.True(Plan(Even(Brokers(6, racks: 3), topics: 4, partitions: 12, replicas: 3)).IsEmpty);

    [Fact]
    public void Placement_within_tolerance_needs_no_moves()
    {
        var brokers = Brokers(3);
        var even = Even(brokers, topics: 1, partitions: 60, replicas: 1);
        var nearlyEven = even with
        {
            Partitions =
            [
                .. even.Partitions.Select(partition =>
                    partition.Id is 0 or 3 ? partition with { Replicas = [1] } : partition
                ),
            ],
        };

        Assert.Equal([18, 22, 20], nearlyEven.ReplicaCounts().Values);
        Assert.True(Plan(nearlyEven).IsEmpty);
    }

    [Fact]
    public void Rebalance_moves_only_the_excess_replicas()
    {
        var plan = Plan(new Placement(Brokers(3), [.. SingleReplicaPartitions(0, 0, 0, 0, 0, 1, 1, 2, 2)]));

        Assert.Equal(2, plan.Replicas);
        Assert.All(plan.Moves, move => Assert.Equal(0, Assert.Single(move.From)));
        Assert.Equal(
            ["broker 0 holds 5 of 9 replicas, but its share is 3"],
            plan.Moves.Select(move => move.Reason).Distinct()
        );
    }

    [Fact]
    public void Drain_moves_the_replicas_of_the_broker_and_gives_the_reason()
    {
        var placement = Even(Brokers(4), topics: 1, partitions: 8, replicas: 3);

        var plan = Balancer.Plan(placement, Drain(2), BalanceTolerance.Default);

        Assert.Equal(placement.ReplicaCounts()[2], plan.Replicas);
        Assert.Equal(plan.Replicas * Gi, plan.Bytes);
        Assert.All(plan.Moves.Where(move => !move.Added.IsEmpty), move => Assert.Equal(2, Assert.Single(move.Removed)));
        Assert.All(plan.Moves.Where(move => !move.Added.IsEmpty), move =>
            Assert.StartsWith("broker 2 is drained", move.Reason, StringComparison.Ordinal)
        );
        Assert.Equal([8, 8, 0, 8], placement.After(plan).ReplicaCounts().Values);
    }

    [Fact]
    public void New_replica_takes_the_position_of_the_old_replica()
    {
        var placement = new Placement(Brokers(4), [new PlacedPartition("orders.v1", 0, [1, 2, 3]) { Bytes = 3 * Gi }]);

        var move = Assert.Single(Balancer.Plan(placement, Drain(2), BalanceTolerance.Default).Moves);

        Assert.Equal("orders.v1-0: 1, 2, 3 → 1, 0, 3 (broker 2 is drained)", move.ToString());
        Assert.Equal((0, 2, 3 * Gi), (move.Added.Single(), move.Removed.Single(), move.Bytes));
    }

    [Fact]
    public void Drain_is_blocked_by_every_topic_whose_replication_factor_exceeds_the_remaining_brokers()
    {
        var brokers = Brokers(5);
        var placement = new Placement(
            brokers,
            [.. Topic("orders", 6, 3, brokers), .. Topic("payments", 2, 5, brokers), .. Topic("audit", 9, 4, brokers)]
        );

        var plan = Balancer.Plan(placement, Drain(3, 4), BalanceTolerance.Default);

        Assert.True(plan.IsEmpty);
        Assert.Equal(
            [
                "audit: replication factor 4 exceeds the 3 brokers that remain",
                "payments: replication factor 5 exceeds the 3 brokers that remain",
            ],
            plan.Blocked.Select(blocked => blocked.ToString())
        );
    }

    [Fact]
    public void Drain_is_blocked_when_the_other_disks_are_too_small()
    {
        var brokers = Brokers(3).Select(broker => broker with { Capacity = 10 * Gi }).ToImmutableArray();
        var placement = new Placement(brokers, [.. Topic("orders", 3, 1, brokers, bytes: 6 * Gi)]);

        var plan = Balancer.Plan(placement, Drain(2), BalanceTolerance.Default);

        Assert.True(plan.IsEmpty);
        Assert.Equal(
            new BlockedTopic(
                "orders",
                "broker 2 cannot be drained: no eligible broker has 6 GiB of free disk space for partition 2"
            ),
            Assert.Single(plan.Blocked)
        );
    }

    [Fact]
    public void Drain_of_all_brokers_is_blocked() =>
        Assert.Equal(
            "replication factor 1 exceeds the 0 brokers that remain",
            Assert
                .Single(Balancer.Plan(Even(Brokers(2), 1, 4, 1), Drain(0, 1), BalanceTolerance.Default).Blocked)
                .Reason
        );

    [Fact]
    public void Replica_moves_to_a_rack_that_has_no_replica()
    {
        var placement = new Placement(Brokers(6, racks: 3), [new PlacedPartition("orders.v1", 0, [0, 3, 1])]);

        var move = Assert.Single(Plan(placement).Moves);

        Assert.Equal("rack c holds no replica", move.Reason);
        Assert.Equal(3, placement.RackCount(placement.Partitions[0] with { Replicas = move.To }));
        Assert.Single(move.Added);
    }

    [Fact]
    public void Broker_alone_in_its_rack_keeps_a_replica_of_every_partition()
    {
        ImmutableArray<PlacementBroker> brokers = [new(0, "a"), new(1, "a"), new(2, "a"), new(3, "b")];
        var placement = new Placement(
            brokers,
            [.. Enumerable.Range(0, 12).Select(id => new PlacedPartition("orders", id, [id % 3, 3]))]
        );

        Assert.Equal([4, 4, 4, 12], placement.ReplicaCounts().Values);
        Assert.DoesNotContain(Plan(placement).Moves, move => !move.Added.IsEmpty);
    }

    [Fact]
    public void Scale_out_fills_new_brokers_evenly_from_all_existing_brokers()
    {
        var before = Even(Brokers(3), topics: 1, partitions: 200, replicas: 3);
        var placement = before with { Brokers = Brokers(5) };

        var plan = Balancer.Plan(placement, Fill(3, 4), BalanceTolerance.Default);
        var after = placement.After(plan);

        Assert.Equal(240, plan.Replicas);
        Assert.Equal([120, 120, 120, 120, 120], after.ReplicaCounts().Values);
        Assert.Equal([40, 40, 40, 40, 40], after.LeaderCounts().Values);
        Assert.All(plan.Moves.SelectMany(move => move.Added), broker => Assert.Contains(broker, (int[])[3, 4]));
        Assert.Contains(
            "broker 3 holds 0 of 600 replicas, but its share is 120",
            plan.Moves.Select(move => move.Reason.Split("; ")[0])
        );
    }

    [Fact]
    public void Scale_out_balances_bytes_as_well_as_replicas()
    {
        var random = new Random(7);
        var before = Even(Brokers(3), topics: 5, partitions: 60, replicas: 3);
        var placement = new Placement(
            Brokers(5),
            [.. before.Partitions.Select(partition => partition with { Bytes = random.Next(1, 4000) })]
        );

        var plan = Balancer.Plan(placement, Fill(3, 4), BalanceTolerance.Default);
        var bytes = placement.After(plan).BytesPerBroker();

        var share = bytes.Values.Sum() / 5.0;
        Assert.All(bytes.Values, brokerBytes => Assert.InRange(brokerBytes / share, 0.97, 1.03));
        Assert.InRange(plan.Bytes / (2 * share), 0.97, 1.03);
    }

    [Fact]
    public void Leaders_are_balanced_without_copying_data()
    {
        var placement = new Placement(
            Brokers(3),
            [.. Enumerable.Range(0, 9).Select(id => new PlacedPartition("orders", id, [0, 1, 2]) { Bytes = Gi })]
        );

        var plan = Plan(placement);

        Assert.Equal((0, 0L), (plan.Replicas, plan.Bytes));
        Assert.Equal([3, 3, 3], placement.After(plan).LeaderCounts().Values);
        Assert.Equal(6, plan.Moves.Length);
        Assert.Contains("broker 1 leads 0 of 9 partitions, but its share is 3", plan.Moves.Select(move => move.Reason));
    }

    [Fact]
    public void Leadership_moves_through_a_third_broker_when_two_brokers_share_no_partition()
    {
        var placement = new Placement(
            Brokers(3),
            [
                CreatePartition(0, 0, 1),
                CreatePartition(1, 0, 1),
                CreatePartition(2, 0, 1),
                CreatePartition(3, 1, 2),
                CreatePartition(4, 2, 1),
                CreatePartition(5, 1, 2),
            ]
        );

        Assert.Equal(
            [2, 2, 2],
            placement.After(Balancer.Plan(placement, Fill(0, 1, 2), BalanceTolerance.Default)).LeaderCounts().Values
        );

        static PlacedPartition CreatePartition(int id, params ImmutableArray<int> replicas) =>
            new("orders", id, replicas);
    }

    [Fact]
    public void Topic_on_a_single_broker_is_spread_across_brokers()
    {
        var brokers = Brokers(3);
        var placement = new Placement(
            brokers,
            [
                .. Enumerable
                    .Range(0, 3)
                    .SelectMany(number =>
                        Enumerable.Range(0, 9).Select(id => new PlacedPartition($"orders-{number}", id, [number]))
                    ),
            ]
        );

        var plan = Plan(placement);
        var after = placement.After(plan);

        Assert.Equal([9, 9, 9], after.ReplicaCounts().Values);
        Assert.All(after.Partitions.CountBy(partition => (partition.Topic, partition.Replicas[0])), count =>
            Assert.InRange(count.Value, 1, 4)
        );
        Assert.Contains(
            "broker 0 holds 9 replicas of topic orders-0, but its share is 3",
            plan.Moves.Select(move => move.Reason)
        );
    }

    [Fact]
    public void Large_replicas_are_swapped_with_small_replicas()
    {
        var placement = new Placement(
            Brokers(2),
            [
                .. Enumerable
                    .Range(0, 20)
                    .Select(id => new PlacedPartition("orders", id, [id % 2]) { Bytes = id % 2 == 0 ? 3 * Gi : Gi }),
            ]
        );

        var plan = Plan(placement);
        var after = placement.After(plan);

        Assert.Equal([10, 10], after.ReplicaCounts().Values);
        Assert.All(after.BytesPerBroker().Values, bytes => Assert.InRange(bytes, 18 * Gi, 22 * Gi));
        Assert.Equal(8, plan.Replicas);
        Assert.Contains("broker 0 holds 30 GiB, but its share is 20 GiB", plan.Moves.Select(move => move.Reason));
    }

    [Fact]
    public void Overfull_disk_is_relieved_by_the_smallest_sufficient_replica()
    {
        ImmutableArray<PlacementBroker> brokers =
        [
            new(0, null) { Capacity = 10 * Gi },
            new(1, null) { Capacity = 10 * Gi },
        ];
        var placement = new Placement(
            brokers,
            [CreatePartition(0, 0, 5), CreatePartition(1, 0, 3), CreatePartition(2, 0, 4), CreatePartition(3, 1, 4)]
        );

        var plan = Plan(placement);

        Assert.Equal(
            "orders-1: 0 → 1 (broker 0 holds 12 GiB, but its limit is 10 GiB)",
            Assert.Single(plan.Moves).ToString()
        );

        static PlacedPartition CreatePartition(int id, int broker, int size) =>
            new("orders", id, [broker]) { Bytes = size * Gi };
    }

    [Fact]
    public void Partition_that_fits_on_no_disk_does_not_block_other_moves()
    {
        ImmutableArray<PlacementBroker> brokers =
        [
            new(0, "a") { Capacity = 10 * Gi },
            new(1, "b") { Capacity = 3 * Gi },
            new(2, "a"),
        ];
        var placement = new Placement(
            brokers,
            [
                new PlacedPartition("large", 0, [0, 2]) { Bytes = 12 * Gi },
                new PlacedPartition("small", 0, [0, 2]) { Bytes = Gi },
            ]
        );

        var plan = Plan(placement);

        Assert.Equal(
            "the topic cannot be spread over more racks: no eligible broker has 12 GiB of free disk space "
                + "for partition 0",
            Assert.Single(plan.Blocked).Reason
        );
        Assert.Equal("small", Assert.Single(plan.Moves).Topic);
    }

    [Fact]
    public void Leader_write_rates_are_balanced_without_copying_data()
    {
        var placement = new Placement(
            Brokers(2),
            [
                .. Enumerable
                    .Range(0, 20)
                    .Select(id => new PlacedPartition("orders", id, id % 2 == 0 ? [0, 1] : [1, 0])
                    {
                        BytesPerSecond = id % 2 == 0 ? 3 << 20 : 1 << 20,
                    }),
            ]
        );

        var plan = Plan(placement);
        var after = placement.After(plan);

        Assert.Equal(0, plan.Replicas);
        Assert.Equal([10, 10], after.LeaderCounts().Values);
        Assert.All((int[])[0, 1], broker =>
            Assert.InRange(
                after
                    .Partitions.Where(partition => partition.Replicas[0] == broker)
                    .Sum(partition => partition.BytesPerSecond!.Value) >> 20,
                18,
                22
            )
        );
        Assert.Contains("broker 0 serves 30 MiB/s, but its share is 20 MiB/s", plan.Moves.Select(move => move.Reason));
    }

    /// <summary>
    /// This takes about 200 swaps. If the balancer examined every pair of partitions for each swap, the test would time
    /// out.
    /// </summary>
    [Fact]
    public void Other_partitions_compensate_for_one_hot_partition_among_thousands()
    {
        var placement = new Placement(
            Brokers(3),
            [
                .. Topic("orders", 4000, 3, Brokers(3))
                    .Select(partition =>
                        partition with
                        {
                            BytesPerSecond = partition.Id == 0 ? 40 << 20 : partition.Id % 2 * (100 << 10),
                        }
                    ),
            ]
        );

        var after = placement.After(Plan(placement));

        Assert.Equal([1334, 1333, 1333], after.LeaderCounts().Values);
        Assert.All((int[])[0, 1, 2], broker =>
            Assert.InRange(
                after
                    .Partitions.Where(partition => partition.Replicas[0] == broker)
                    .Sum(partition => partition.BytesPerSecond!.Value) >> 20,
                63,
                94
            )
        );
    }

    /// <summary>
    /// The balancer moves neither the hot partition nor the hundreds of partitions that receive almost no writes.
    /// </summary>
    [Fact]
    public void Partition_that_is_too_hot_for_any_broker_causes_no_moves() =>
        Assert.True(
            Plan(
                new Placement(
                    Brokers(3),
                    [
                        .. Topic("orders", 300, 3, Brokers(3))
                            .Select(partition =>
                                partition with
                                {
                                    BytesPerSecond = partition.Id == 0 ? 40 << 20 : partition.Id * 10,
                                }
                            ),
                    ]
                )
            ).IsEmpty
        );

    [Fact]
    public void Leaders_do_not_move_when_the_write_rates_are_negligible() =>
        Assert.True(
            Plan(
                new Placement(
                    Brokers(2),
                    [
                        .. Enumerable
                            .Range(0, 20)
                            .Select(id => new PlacedPartition("orders", id, id % 2 == 0 ? [0, 1] : [1, 0])
                            {
                                BytesPerSecond = id % 2 == 0 ? 90 << 10 : 1 << 10,
                            }),
                    ]
                )
            ).IsEmpty
        );

    [Fact]
    public void Replica_on_an_unlisted_broker_moves_only_in_a_drain()
    {
        var placement = new Placement(
            Brokers(3),
            [.. Enumerable.Range(0, 6).Select(id => new PlacedPartition("orders", id, [9, id % 3]))]
        );

        Assert.All(Plan(placement).Moves, move => Assert.Contains(9, move.To));
        Assert.Equal(6, Balancer.Plan(placement, Drain(9), BalanceTolerance.Default).Replicas);
    }

    [Fact]
    public void Replicas_on_an_unlisted_broker_do_not_count_toward_the_share_of_other_brokers()
    {
        var unevenSizes = new Placement(
            Brokers(2),
            [
                .. Enumerable
                    .Range(0, 40)
                    .Select(id => new PlacedPartition("orders", id, [id < 20 ? id % 2 : 9])
                    {
                        Bytes = id % 2 == 0 ? 3 * Gi : Gi,
                    }),
            ]
        );
        var unevenLeaders = new Placement(
            Brokers(2),
            [
                .. Enumerable
                    .Range(0, 12)
                    .SelectMany(id => new[] { Partition("orders", id, 0, 1), Partition("payments", id, 1, 0) }),
            ]
        );

        Assert.All(unevenSizes.After(Plan(unevenSizes)).BytesPerBroker().Values, bytes =>
            Assert.InRange(bytes, 18 * Gi, 22 * Gi)
        );
        Assert.Equal(
            4,
            unevenLeaders
                .After(Plan(unevenLeaders))
                .Partitions.Count(partition => partition.Topic == "orders" && partition.Replicas[0] == 0)
        );

        static PlacedPartition Partition(string topic, int id, int leader, int follower) =>
            new(topic, id, id < 6 ? [leader, follower] : [9]);
    }

    private static IEnumerable<PlacedPartition> SingleReplicaPartitions(params int[] brokers) =>
        brokers.Select((broker, id) => new PlacedPartition($"orders-{id}", 0, [broker]));

    private static MovePlan Plan(Placement placement) =>
        Balancer.Plan(placement, BalanceRequest.Rebalance, BalanceTolerance.Default);

    private static BalanceRequest Drain(params int[] brokers) => new([.. brokers], []);

    private static BalanceRequest Fill(params int[] brokers) => new([], [.. brokers]);
}
