using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Scaling;

/// <summary>Tests replication factor changes for a topic with one partition in a cluster of three brokers.</summary>
public sealed class ReplicationStepTests
{
    private static readonly PartitionId FirstPartition = new("orders.v1", 0);

    [Fact]
    public void Partition_with_too_few_replicas_gets_more()
    {
        var step = Assert.IsType<ReplicationStep.Move>(Next(3, [0]));

        Assert.Equal<int>([0, 1, 2], Assert.Single(step.Plan.Moves).To);
    }

    [Fact]
    public void Throttle_is_removed_after_the_reassignment_completes()
    {
        var copying = Assert.IsType<ReplicationStep.Move>(
            Next(3, [0, 1, 2], [new ReassignmentView(FirstPartition, [0, 1, 2], [1, 2], [])])
        );

        Assert.True(copying.Plan.IsEmpty);
        Assert.Single(copying.InProgress);
        Assert.IsType<ReplicationStep.RemoveThrottle>(Next(3, [0, 1, 2]));
        Assert.IsType<ReplicationStep.Done>(Next(3, [0, 1, 2], isThrottled: false));
    }

    [Fact]
    public void Reassignment_for_an_outdated_replication_factor_is_canceled() =>
        Assert.Equal<PartitionId>(
            [FirstPartition],
            Assert
                .IsType<ReplicationStep.Cancel>(
                    Next(1, [0, 1, 2], [new ReassignmentView(FirstPartition, [0, 1, 2], [1, 2], [])])
                )
                .Partitions
        );

    [Fact]
    public void Unrelated_move_between_brokers_is_not_canceled()
    {
        var moving = new ReassignmentView(FirstPartition, [2, 0], [2], [0]);

        Assert.IsType<ReplicationStep.OtherMovesInProgress>(Next(1, [2, 0], [moving]));
        Assert.Equal<int>(
            [2, 0],
            Assert.Single(Assert.IsType<ReplicationStep.Move>(Next(2, [2, 0], [moving])).Plan.Moves).To
        );
    }

    [Fact]
    public void No_move_starts_while_a_remaining_broker_is_down()
    {
        Assert.Equal(
            "waiting for broker 2 to be up before replicas are moved",
            Assert.IsType<ReplicationStep.Wait>(Next(2, [0], liveBrokers: 2)).Explanation
        );
        Assert.IsType<ReplicationStep.Move>(
            Next(2, [0, 1], [new ReassignmentView(FirstPartition, [0, 1], [1], [])], liveBrokers: 2)
        );
    }

    [Fact]
    public void Broker_on_a_lost_machine_delays_only_the_moves_that_need_it()
    {
        var growth = Assert.IsType<ReplicationStep.Move>(Next(2, [0], liveBrokers: 2, lost: [2]));
        var removal = Assert.IsType<ReplicationStep.Move>(Next(2, [0, 1, 2], liveBrokers: 2, inSync: 2, lost: [2]));

        Assert.Equal<int>([0, 1], Assert.Single(growth.Plan.Moves).To);
        Assert.Equal<int>([0, 1], Assert.Single(removal.Plan.Moves).To);
        Assert.Equal(
            "waiting for broker 2 to be up before replicas are moved",
            Assert.IsType<ReplicationStep.Wait>(Next(3, [0], liveBrokers: 2, lost: [2])).Explanation
        );
        Assert.Equal(
            "ReplicasBehind",
            Assert.IsType<ReplicationStep.Wait>(Next(2, [0, 1, 2], liveBrokers: 2, inSync: 1, lost: [2])).Reason
        );
    }

    [Fact]
    public void No_move_starts_while_a_partition_has_no_in_sync_replica() =>
        Assert.Equal(
            "waiting for a replica of orders.v1-0 to be in sync before replicas are moved",
            Assert.IsType<ReplicationStep.Wait>(Next(3, [0], inSync: 0)).Explanation
        );

    [Fact]
    public void No_replica_is_removed_while_another_is_out_of_sync() =>
        Assert.Equal(
            "waiting for all replicas of orders.v1-0 to be in sync before one is removed",
            Assert.IsType<ReplicationStep.Wait>(Next(2, [0, 1, 2], inSync: 2)).Explanation
        );

    [Fact]
    public void Replication_factor_above_the_broker_count_waits_for_more_brokers() =>
        Assert.Equal(
            "replication factor 4 exceeds the 3 brokers available",
            Assert.IsType<ReplicationStep.Wait>(Next(4, [0])).Explanation
        );

    /// <summary>Returns the next step toward the given replication factor.</summary>
    /// <param name="replicas">The replicas as the brokers report them, both old and new.</param>
    /// <param name="isThrottled">Whether the topic configuration lists throttled replicas.</param>
    /// <param name="inSync">How many replicas are in sync, counted from the first. Null means all.</param>
    private static ReplicationStep Next(
        int factor,
        int[] replicas,
        ReassignmentView[]? moving = null,
        int liveBrokers = 3,
        bool isThrottled = true,
        int? inSync = null,
        int[]? lost = null
    )
    {
        var config = isThrottled
            ? ImmutableSortedDictionary<string, string>.Empty.Add("leader.replication.throttled.replicas", "0:0")
            : ImmutableSortedDictionary<string, string>.Empty;
        var view = new TopicView(
            "orders.v1",
            [new PartitionView(0, replicas[0], [.. replicas], [.. replicas.Take(inSync ?? replicas.Length)])],
            config
        );
        var placement = new World().HasPlacement(liveBrokers, replicas).Observed.Placements[World.OrdersCluster] with
        {
            Reassignments = [.. moving ?? []],
        };
        return ReplicationStep.Next(
            (KafkaTopic)World.Topic(partitions: 1, replicas: factor).Value,
            (KafkaCluster)World.Cluster().Value,
            view,
            placement,
            [.. lost ?? []]
        );
    }
}
