using GitOpsKafka.Core.Canary;

namespace GitOpsKafka.Tests.Unit.Core.Canary;

public sealed class CanaryTopicPlannerTests
{
    private static readonly CanaryTarget Three = new(Brokers: 3, MinInSyncReplicas: 2) { AreNodesReady = true };
    private static readonly TopicView Healthy = Topic(2, [0, 1, 2], [1, 2, 0], [2, 0, 1]);

    [Theory]
    [InlineData(1, 1, 1, "1")]
    [InlineData(2, 2, 2, "1")]
    [InlineData(3, 1, 3, "1")]
    [InlineData(6, 2, 3, "2")]
    [InlineData(6, 3, 4, "3")]
    public void New_topic_has_a_partition_per_broker_and_tolerates_one_restart(
        int brokers,
        int clusterMinimum,
        int replicationFactor,
        string topicMinimum
    )
    {
        var create = Assert.IsType<CanaryTopicStep.Create>(
            Next(new CanaryTarget(brokers, clusterMinimum), brokers, null)
        );

        Assert.Equal((brokers, replicationFactor), (create.Partitions, create.ReplicationFactor));
        Assert.Equal(topicMinimum, create.Config["min.insync.replicas"]);
    }

    [Fact]
    public void Creation_waits_for_missing_brokers_for_a_limited_time()
    {
        var degraded = Three with { AreNodesReady = false };

        Assert.IsType<CanaryTopicStep.Postpone>(Next(degraded, 2, null));
        Assert.Equal(2, Assert.IsType<CanaryTopicStep.Create>(Next(degraded, 2, null, isOverdue: true)).Partitions);
        Assert.IsType<CanaryTopicStep.None>(Next(Three with { IsScaling = true }, 3, null, isOverdue: true));
    }

    [Fact]
    public void Topic_on_an_external_cluster_is_only_created_and_extended()
    {
        var external = Three with { ExternalClusterId = "pinned" };
        var uneven = Topic(1, [0, 1, 2], [1, 2, 0], [1, 0, 2]);

        var create = Assert.IsType<CanaryTopicStep.Create>(Next(external, 4, null));

        Assert.Equal((4, 3), (create.Partitions, create.ReplicationFactor));
        Assert.Equal(["cleanup.policy", "message.timestamp.type", "retention.ms"], create.Config.Keys);
        Assert.IsType<CanaryTopicStep.None>(Next(external, 3, uneven));
        Assert.Equal(new CanaryTopicStep.AddPartitions(4), Next(external, 4, uneven));
    }

    [Fact]
    public void Healthy_topic_needs_no_step() => Assert.IsType<CanaryTopicStep.None>(Next(Three, 3, Healthy));

    [Fact]
    public void Placement_is_not_repaired_while_brokers_change()
    {
        var uneven = Topic(2, [0, 1, 2], [1, 2, 0], [1, 0, 2]);

        Assert.IsType<CanaryTopicStep.None>(Next(Three with { IsScaling = true }, 3, uneven, isOverdue: true));
        Assert.IsType<CanaryTopicStep.None>(Next(Three with { AreNodesReady = false }, 3, uneven, isOverdue: true));
        Assert.IsType<CanaryTopicStep.None>(Next(Three with { IsSuspended = true }, 3, uneven, isOverdue: true));
        Assert.IsType<CanaryTopicStep.None>(Next(Three with { IsRebalancing = true }, 3, uneven, isOverdue: true));
        Assert.IsType<CanaryTopicStep.None>(Next(Three, 2, uneven, isOverdue: true));
        Assert.IsType<CanaryTopicStep.Postpone>(Next(Three with { HasOutdatedNodes = true }, 3, uneven));
        var step = Next(Three with { HasOutdatedNodes = true }, 3, uneven, isOverdue: true);
        var placement = Assert.Single(Assert.IsType<CanaryTopicStep.Reassign>(step).Placements);
        Assert.Equal(2, placement.Partition.Number);
        Assert.Equal<int>([2, 1, 0], placement.Replicas);
    }

    [Fact]
    public void New_broker_takes_the_place_of_the_replica_in_its_rack()
    {
        ImmutableArray<BrokerView> brokers = [.. "abcb".Select((rack, id) => new BrokerView(id, "", 0, $"{rack}"))];
        var target = Three with { Brokers = 4 };
        Assert.Equal(new CanaryTopicStep.AddPartitions(4), CanaryTopicPlanner.Next(target, brokers, Healthy, false));
        var expanded = Topic(2, [0, 1, 2], [1, 2, 0], [2, 0, 1], [0, 1, 2]);

        var step = CanaryTopicPlanner.Next(target, brokers, expanded, isOverdue: false);

        Assert.Equal<int>([3, 0, 2], Assert.Single(Assert.IsType<CanaryTopicStep.Reassign>(step).Placements).Replicas);
    }

    [Fact]
    public void Preferred_leader_is_elected_only_when_it_is_in_sync()
    {
        var moved = WithFirst(Healthy, new PartitionView(0, 1, [0, 1, 2], [1, 2, 0]));
        var lagging = WithFirst(Healthy, new PartitionView(0, 1, [0, 1, 2], [1, 2]));

        Assert.Equal(
            0,
            Assert.Single(Assert.IsType<CanaryTopicStep.ElectLeaders>(Next(Three, 3, moved)).Partitions).Number
        );
        Assert.IsType<CanaryTopicStep.None>(Next(Three, 3, lagging));
    }

    [Fact]
    public void Minimum_falls_when_a_scale_in_starts_unless_a_partition_is_offline()
    {
        var shrinking = Three with { Brokers = 2, IsScaling = true };
        var offline = WithFirst(Healthy, new PartitionView(0, null, [0, 1, 2], []));

        var change = Assert.Single(Assert.IsType<CanaryTopicStep.Configure>(Next(shrinking, 3, Healthy)).Changes);

        Assert.Equal(("min.insync.replicas", "1"), (change.Key, change.Value));
        Assert.IsType<CanaryTopicStep.None>(Next(shrinking, 3, offline));
    }

    [Fact]
    public void Minimum_rises_only_when_the_added_replicas_are_in_sync()
    {
        var copied = Topic(1, [0, 1, 2], [1, 2, 0], [2, 0, 1]);
        var copying = WithFirst(copied, new PartitionView(0, 0, [0, 1, 2], [0]));

        Assert.IsType<CanaryTopicStep.None>(Next(Three, 3, copying));
        Assert.Equal(
            "2",
            Assert.IsType<CanaryTopicStep.Configure>(Next(Three, 3, copied)).Changes["min.insync.replicas"]
        );
    }

    private static CanaryTopicStep Next(
        CanaryTarget target,
        int liveBrokers,
        TopicView? topic,
        bool isOverdue = false
    ) =>
        CanaryTopicPlanner.Next(
            target,
            [.. Enumerable.Range(0, liveBrokers).Select(id => new BrokerView(id, "", 0, null))],
            topic,
            isOverdue
        );

    private static TopicView Topic(int minInSync, params ImmutableArray<int>[] partitions) =>
        new(
            CanaryTopic.Name,
            [.. partitions.Select((replicas, id) => new PartitionView(id, replicas[0], replicas, replicas))],
            CanaryTopic.Config(minInSync)
        );

    private static TopicView WithFirst(TopicView topic, PartitionView partition) =>
        topic with
        {
            Partitions = topic.Partitions.SetItem(0, partition),
        };
}
