using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Tests.Unit.Core.Balancing;

public sealed class MoveStepTests
{
    private static readonly PartitionId FirstPartition = new("orders", 0);

    private static readonly MovePlan Plan = new(
        [new PartitionMove("orders", 1, [0, 1], [2, 1], 1000, "broker 0 is drained")],
        []
    );

    [Fact]
    public void Moves_in_progress_finish_before_the_next_batch_starts()
    {
        var moving = new ReassignmentView(FirstPartition, [1, 2, 0], [2], [0]);

        Assert.IsType<MoveStep.Wait>(Next(Plan, Drain(0), moving));
        Assert.Equal("orders", Assert.IsType<MoveStep.Begin>(Next(Plan, Drain(0))).Moves[0].Topic);
        Assert.IsType<MoveStep.Finish>(Next(new MovePlan([], []), Drain(0)));
    }

    [Fact]
    public void Moves_that_contradict_the_request_are_canceled_only_once()
    {
        var filling = new ReassignmentView(FirstPartition, [1, 3, 0], [3], [0]);
        var draining = new ReassignmentView(FirstPartition, [1, 2, 3], [2], [3]);

        Assert.Equal<PartitionId>(
            [FirstPartition],
            Assert.IsType<MoveStep.Cancel>(Next(Plan, Drain(3), filling)).Partitions
        );
        Assert.Equal<PartitionId>(
            [FirstPartition],
            Assert.IsType<MoveStep.Cancel>(Next(Plan, new BalanceRequest([], [3]), draining)).Partitions
        );
        Assert.IsType<MoveStep.Wait>(Next(Plan, Drain(3), draining));
        Assert.IsType<MoveStep.Wait>(Next(Plan, new BalanceRequest([], [3]), filling));
        Assert.IsType<MoveStep.Wait>(MoveStep.Next(View(filling), Plan, cancelFor: null, bytesPerSecond: null));
    }

    [Theory]
    [InlineData("50Mi", 50L << 20)]
    [InlineData("0", null)]
    [InlineData("8Ei", 1L << 50)]
    public void Throttle_limit_is_capped_and_zero_means_unlimited(string throttle, long? expected) =>
        Assert.Equal(
            expected,
            MoveThrottle.RateLimit(new RebalancePolicy { ThrottleBytesPerSecond = Quantity.Parse(throttle) })
        );

    [Fact]
    public void Throttle_lists_only_the_replicas_that_move()
    {
        var topic = Topic([0, 1, 2], [0, 1]);

        var changes = Assert.Single(
            MoveThrottle.TopicConfigChanges([topic], [new ReassignmentView(FirstPartition, [1, 2, 0], [2], [0])])
        );

        Assert.Equal("0:0,0:1", changes.Value[MoveThrottle.LeaderReplicas]);
        Assert.Equal("0:2", changes.Value[MoveThrottle.FollowerReplicas]);
    }

    [Fact]
    public void Leader_is_not_throttled_while_an_existing_replica_catches_up()
    {
        var changes = Assert.Single(
            MoveThrottle.TopicConfigChanges(
                [Topic([0, 1, 2], [1])],
                [new ReassignmentView(FirstPartition, [1, 2, 0], [2], [0])]
            )
        );

        Assert.Equal([MoveThrottle.FollowerReplicas], changes.Value.Keys);
    }

    /// <summary>
    /// Kafka counts the replica that is still being copied. With a min ISR of 2, it would reject writes until that
    /// replica is in sync.
    /// </summary>
    [Fact]
    public void Min_ISR_is_1_while_a_single_replica_partition_moves()
    {
        var moving = new ReassignmentView(FirstPartition, [2, 0], [2], [0]);
        (string, string)[] throttle = [(MoveThrottle.LeaderReplicas, "0:0"), (MoveThrottle.FollowerReplicas, "0:2")];

        Assert.Equal(
            "1",
            Assert.Single(MoveThrottle.TopicConfigChanges([Topic([0], [0])], [moving])).Value[
                MoveThrottle.MinInSyncReplicas
            ]
        );
        Assert.Empty(
            MoveThrottle.TopicConfigChanges(
                [Topic([2, 0], [0], [.. throttle, (MoveThrottle.MinInSyncReplicas, "1")])],
                [moving]
            )
        );
        Assert.Null(
            Assert
                .Single(
                    MoveThrottle.TopicConfigChanges(
                        [Topic([2], [2], [.. throttle, (MoveThrottle.MinInSyncReplicas, "1")])],
                        []
                    )
                )
                .Value[MoveThrottle.MinInSyncReplicas]
        );
    }

    [Fact]
    public void Min_ISR_that_a_user_set_is_kept()
    {
        var userMinIsr = (MoveThrottle.MinInSyncReplicas, "1");
        var growing = new ReassignmentView(FirstPartition, [0, 1, 2], [1, 2], []);

        Assert.Empty(MoveThrottle.TopicConfigChanges([Topic([2], [2], userMinIsr)], []));
        Assert.DoesNotContain(
            MoveThrottle.MinInSyncReplicas,
            Assert
                .Single(
                    MoveThrottle.TopicConfigChanges(
                        [Topic([0, 1], [0, 1], userMinIsr, (MoveThrottle.FollowerReplicas, "0:1"))],
                        []
                    )
                )
                .Value.Keys
        );
        Assert.DoesNotContain(
            MoveThrottle.MinInSyncReplicas,
            Assert.Single(MoveThrottle.TopicConfigChanges([Topic([0], [0])], [growing])).Value.Keys
        );
    }

    /// <summary>
    /// Changing the min ISR would make Kafka clear the eligible leader replicas of that partition, which would then
    /// never have a leader again.
    /// </summary>
    [Fact]
    public void Min_ISR_is_not_changed_while_a_partition_of_the_topic_has_no_in_sync_replica()
    {
        static TopicView WithOfflinePartition(TopicView topic) =>
            topic with
            {
                Partitions = topic.Partitions.Add(new PartitionView(1, null, [1], [])),
            };
        var before = WithOfflinePartition(Topic([0], [0]));
        var after = WithOfflinePartition(
            Topic([2], [2], (MoveThrottle.FollowerReplicas, "0:2"), (MoveThrottle.MinInSyncReplicas, "1"))
        );

        Assert.Equal(
            [MoveThrottle.FollowerReplicas, MoveThrottle.LeaderReplicas],
            Assert
                .Single(
                    MoveThrottle.TopicConfigChanges([before], [new ReassignmentView(FirstPartition, [2, 0], [2], [0])])
                )
                .Value.Keys
        );
        Assert.Equal(
            [MoveThrottle.FollowerReplicas],
            Assert.Single(MoveThrottle.TopicConfigChanges([after], [])).Value.Keys
        );
    }

    [Fact]
    public void Throttle_is_not_written_twice_and_is_removed_after_the_last_move()
    {
        var throttled = Topic(
            [0, 1],
            [0, 1],
            (MoveThrottle.LeaderReplicas, "0:0,0:1"),
            (MoveThrottle.FollowerReplicas, "0:2")
        );

        Assert.Empty(
            MoveThrottle.TopicConfigChanges([throttled], [new ReassignmentView(FirstPartition, [1, 2, 0], [2], [0])])
        );
        Assert.All(Assert.Single(MoveThrottle.TopicConfigChanges([throttled], [])).Value.Values, Assert.Null);
        Assert.Empty(MoveThrottle.TopicConfigChanges([Topic([0, 1], [0, 1])], []));
    }

    [Fact]
    public void Progress_counts_the_partitions_and_bytes_that_remain()
    {
        var progress = RemainingMoves.Of(View(new ReassignmentView(FirstPartition, [1, 2, 0], [2], [0])), Plan);

        Assert.Equal((2, 1700), (progress.Partitions, progress.Bytes));
        Assert.Equal("orders-0", progress.MovingSummary);
    }

    private static MoveStep Next(MovePlan plan, BalanceRequest request, params ReassignmentView[] moving) =>
        MoveStep.Next(View(moving), plan, request, bytesPerSecond: null);

    private static BalanceRequest Drain(int broker) => new([broker], []);

    /// <summary>
    /// Returns a view in which partition 0 has 1000 bytes on broker 1, of which broker 2 has copied 300.
    /// </summary>
    private static KafkaPlacementView View(params ReassignmentView[] moving)
    {
        Observed<ImmutableArray<LogDirContents>> LogDirsWith(long bytes) =>
            new Observed<ImmutableArray<LogDirContents>>.Known([
                new LogDirContents(
                    new LogDirView("/data", 1 << 30, 1 << 29, IsOffline: false),
                    [new ReplicaSize(FirstPartition, bytes, 0, IsFuture: false)]
                ),
            ]);
        return new KafkaPlacementView(
            new KafkaView("id", 0, []),
            [],
            [.. moving],
            ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirContents>>>
                .Empty.Add(1, LogDirsWith(1000))
                .Add(2, LogDirsWith(300))
        );
    }

    private static TopicView Topic(int[] replicas, int[] inSync, params (string Key, string Value)[] config) =>
        new(
            "orders",
            [new PartitionView(0, inSync[0], [.. replicas], [.. inSync])],
            config.ToImmutableSortedDictionary(pair => pair.Key, pair => pair.Value, StringComparer.Ordinal)
        );
}
