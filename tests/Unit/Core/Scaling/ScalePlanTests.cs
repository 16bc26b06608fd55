using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Scaling;

public sealed class ScalePlanTests
{
    private static readonly int[][] OnFirstThree =
    [
        [0, 1, 2],
        [1, 2, 0],
    ];

    [Fact]
    public void Plan_lists_the_replicas_to_move_before_brokers_are_removed() =>
        Assert.Equal<string>(
            [
                "update KafkaCluster/streaming/orders: spec.brokers.replicas",
                "scale brokers 5 → 3",
                "move 2 replicas off brokers 3, 4 to brokers 0, 2",
                "remove brokers 3, 4 once they are drained",
            ],
            DescribeEffects(Scaled(5, 3).HasPlacement(5, [0, 1, 3], [2, 4]).PlanOf(World.Cluster(3)))
        );

    [Fact]
    public void Plan_is_estimated_from_the_topics_when_the_placement_was_not_queried()
    {
        var change = Scaled(3, 2).HasTopic("orders.v1", 6).PlanOf(World.Cluster(2));

        Assert.Equal("BrokersCannotBeDrained", change.Blocked?.Code);
        Assert.Contains("broker 2 cannot be removed", change.Blocked!.Explanation, StringComparison.Ordinal);
        Assert.Contains(
            "orders.v1: replication factor 3 exceeds the 2 brokers that remain",
            change.Blocked.Explanation,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "or lower the replication factor of these topics",
            change.Blocked.Explanation,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "move nothing off brokers 3, 4",
            DescribeEffects(Scaled(5, 3).HasTopic("orders.v1", 6).PlanOf(World.Cluster(3)))
        );
        Assert.Contains(DescribeEffects(Scaled(3, 5).HasTopic("orders.v1", 6).PlanOf(World.Cluster(5))), text =>
            text.EndsWith("replicas onto brokers 3, 4 from brokers 0, 1, 2", StringComparison.Ordinal)
        );
    }

    /// <summary>
    /// If the new brokers counted as a separate rack, they would get a third of all replicas instead of half.
    /// </summary>
    [Fact]
    public void New_brokers_are_assumed_to_join_the_existing_racks() =>
        Assert.Equal(
            9,
            MoveEffect(
                Scaled(3, 6)
                    .HasPlacement(3, [.. OnFirstThree, .. OnFirstThree, .. OnFirstThree])
                    .HasRacks()
                    .PlanOf(World.Cluster(6))
            ).Plan!.Replicas
        );

    [Fact]
    public void Plan_is_not_blocked_while_the_state_of_Kafka_is_unknown()
    {
        var change = Scaled(5, 3).PlanOf(World.Cluster(3));

        Assert.Null(change.Blocked);
        Assert.Contains("move any replicas on brokers 3, 4 to the other brokers", DescribeEffects(change));
        Assert.False(MoveEffect(change).IsDrained);
    }

    [Fact]
    public void Scale_down_keeps_brokers_and_their_objects_until_they_are_empty()
    {
        var change = Scaled(5, 3).HasPlacement(5, OnFirstThree).PlanOf(World.Cluster(3));

        Assert.True(MoveEffect(change).IsDrained);
        Assert.DoesNotContain(change.Effects, effect =>
            effect is Effect.ApplyObject { Desired.Key.Type.Kind: "StatefulSet" } or Effect.DeleteObject
        );
        Assert.Equal(
            3,
            change
                .Effects.OfType<ClusterEffect.EndBrokers>()
                .Single()
                .StatefulSet.At("spec", "replicas")!
                .Value.GetInt32()
        );
    }

    [Fact]
    public void Remaining_brokers_keep_their_inter_broker_protocol_during_a_scale_down()
    {
        var world = new World()
            .Has(InZooKeeper(5), json => json["status"]!["metadataVersion"] = "3.8-IV0")
            .HasNodesOf(InZooKeeper(5));

        var desiredSet = world.PlanOf(InZooKeeper(3)).Effects.OfType<ClusterEffect.EndBrokers>().Single().StatefulSet;

        Assert.True(
            JsonElement.DeepEquals(
                world.Observed.Find(desiredSet.Key)!.At("spec", "template")!.Value,
                desiredSet.At("spec", "template")!.Value
            )
        );
    }

    [Fact]
    public void Brokers_are_not_drained_until_each_one_reports_that_it_is_empty() =>
        Assert.False(MoveEffect(Scaled(5, 3).HasPlacement(4, OnFirstThree).PlanOf(World.Cluster(3))).IsDrained);

    [Fact]
    public void Broker_that_is_briefly_down_does_not_block_a_scale_down()
    {
        var change = Scaled(4, 3).HasPlacement(2, [0, 1, 3]).PlanOf(World.Cluster(3));

        Assert.Null(change.Blocked);
        Assert.Equal<int>([2], MoveEffect(change).UnavailableBrokers);
    }

    [Theory]
    [InlineData(3, 5, "scale brokers 5 → 3")]
    [InlineData(5, 5, "move nothing onto brokers 3, 4")]
    [InlineData(3, 3, "move nothing off brokers 3, 4")]
    [InlineData(4, 5, "move nothing off broker 4")]
    public void Scaling_continues_while_it_is_recorded_regardless_of_the_broker_count(
        int desired,
        int existing,
        string effect
    )
    {
        var world = new World()
            .Has(World.Cluster(desired), json => json["status"]!["scaling"] = World.Scaling(3, 5))
            .HasNodesOf(World.Cluster(existing))
            .HasPlacement(existing);

        var change = world.PlanOf(World.Cluster(desired));

        Assert.Contains(effect, DescribeEffects(change));
        Assert.True(MoveEffect(change).Scaling!.IsRecorded);
        Assert.NotEqual(ChangeOperation.Restore, change.Operation);
    }

    [Fact]
    public void Removed_broker_is_restored_if_it_holds_the_only_replica()
    {
        var world = new World()
            .Has(World.Cluster(), json => json["status"]!["scaling"] = World.Scaling(3, 5))
            .HasNodesOf(World.Cluster())
            .HasPlacement(3, [4]);

        var applied = world
            .PlanOf(World.Cluster())
            .Effects.OfType<Effect.ApplyObject>()
            .Single(apply => apply.Desired.Key.Type == ResourceType.StatefulSets);

        Assert.Equal(5, applied.Desired.At("spec", "replicas")!.Value.GetInt32());
    }

    [Fact]
    public void Manually_added_broker_is_reported_as_drift_and_drained()
    {
        var change = new World()
            .Has(World.Cluster())
            .HasNodesOf(World.Cluster(4))
            .HasPlacement(4, OnFirstThree)
            .PlanOf(World.Cluster());

        Assert.Equal(ChangeOperation.Restore, change.Operation);
        Assert.Contains(change.Deltas, delta =>
            delta.ToString() == "StatefulSet/streaming/orders-brokers: spec.replicas: 4 → 3"
        );
        Assert.Contains("remove broker 3 once it is drained", DescribeEffects(change));
    }

    [Fact]
    public void Restoring_a_manually_removed_broker_moves_no_partitions()
    {
        var change = new World()
            .Has(World.Cluster())
            .HasNodesOf(World.Cluster(), (key, json) =>
            {
                if (key is { Type.Kind: "StatefulSet", Name: "orders-brokers" })
                    json["spec"]!["replicas"] = 2;
            })
            .PlanOf(World.Cluster());

        Assert.DoesNotContain(change.Effects, effect => effect is ClusterEffect.MovePartitions);
    }

    private static DesiredResource InZooKeeper(int brokers)
    {
        var json = World.InZooKeeper().Manifest.ToNode();
        json["spec"]!["brokers"]!["replicas"] = brokers;
        return World.Desired(json.ToJsonString());
    }

    private static World Scaled(int from, int to) =>
        new World().HasInGit(World.Cluster(to)).Has(World.Cluster(from)).HasNodesOf(World.Cluster(from));

    private static ClusterEffect.MovePartitions MoveEffect(Change change) =>
        change.Effects.OfType<ClusterEffect.MovePartitions>().Single();

    private static ImmutableArray<string> DescribeEffects(Change change) =>
        [.. change.Effects.Select(effect => effect.Describe())];
}
