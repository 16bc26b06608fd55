using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Rolling;

public sealed class PartitionSafetyTests
{
    private const string ExpectedWaitReason =
        "more replicas of orders.v1-0 to be in sync so that orders-brokers-0 can restart safely";

    private const string Growing = """{"maxSize":"30Gi"}""";

    [Fact]
    public void Broker_waits_for_a_partition_at_its_min_ISR() => AssertWaits([0, 1, 2], [0, 1], 2);

    [Fact]
    public void Out_of_sync_broker_waits_for_a_partition_below_its_min_ISR() => AssertWaits([0, 1, 2], [1], 2);

    [Fact]
    public void Out_of_sync_broker_restarts_if_enough_other_replicas_are_in_sync() =>
        AssertRestarts([0, 1, 2], [1, 2], 2);

    [Fact]
    public void Min_ISR_of_the_topic_is_used() => AssertRestarts([0, 1, 2], [0, 1], 1);

    [Fact]
    public void Broker_waits_for_all_other_replicas_if_the_min_ISR_equals_the_replication_factor()
    {
        AssertRestarts([0, 1, 2], [0, 1, 2], 3);
        AssertWaits([0, 1, 2], [0, 1], 3);
        AssertRestarts([0, 1], [0, 1], 2);
        AssertWaits([0, 1], [0], 2);
    }

    [Fact]
    public void Broker_waits_for_all_other_replicas_if_the_min_ISR_is_unknown()
    {
        AssertRestarts([0, 1, 2], [0, 1, 2], null);
        AssertWaits([0, 1, 2], [0, 1], null);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Partition_with_one_replica_does_not_block_a_restart(int minInSync) =>
        AssertRestarts([0], [0], minInSync);

    /// <summary>Since Kafka 4.1, the ISR is empty while all eligible leaders are unavailable (KIP-966).</summary>
    [Fact]
    public void Broker_waits_for_a_partition_with_an_empty_ISR() => AssertWaits([0, 1, 2], [], 2);

    [Fact]
    public void Last_in_sync_replica_of_a_leaderless_partition_is_not_restarted()
    {
        var partition = RollingRestartSamples.Partition(inSync: [0], minInSync: 1);
        var state = RollingRestartSamples.BrokersOnly.With(
            partition with
            {
                Partition = partition.Partition with { Leader = null },
            }
        );

        Assert.Equal("orders-brokers-1", RollingRestartSamples.NextPod(state));
        Assert.Equal(ExpectedWaitReason, RollingRestartSamples.WaitReason(state with { Order = ["orders-brokers-0"] }));
    }

    [Fact]
    public void Last_in_sync_replica_restarts_if_its_full_directory_keeps_the_partition_offline()
    {
        var partition = RollingRestartSamples.Partition(replicas: [0, 1], inSync: [0], minInSync: 1);
        var offline = partition with { Partition = partition.Partition with { Leader = null } };

        Assert.Equal("orders-brokers-0", RollingRestartSamples.NextPod(WithFullDirectory(offline)));
        Assert.Equal(
            ExpectedWaitReason,
            RollingRestartSamples.WaitReason(WithFullDirectory(offline with { Topic = "clicks" }, partition))
        );
    }

    [Fact]
    public void Two_brokers_with_full_directories_do_not_wait_for_each_other() =>
        Assert.Equal(
            "orders-brokers-0",
            RollingRestartSamples.NextPod(
                WithFullDirectory(
                    RollingRestartSamples.Partition(inSync: [2]),
                    RollingRestartSamples.Partition("clicks", inSync: [0, 2])
                )
            )
        );

    [Theory]
    [InlineData("a log directory that was full", Growing, null)]
    [InlineData("a log directory that was full", Growing, 1)]
    [InlineData("a log directory that was full", """{"maxSize":"30Gi","mode":"Recommend"}""", 0)]
    [InlineData(null, Growing, 0)]
    public void Only_a_requested_restart_with_an_offline_growing_volume_may_block_writes(
        string? reason,
        string growth,
        int? offlineVolume
    )
    {
        var state = WithRequest(reason, growth, offlineVolume, RollingRestartSamples.Partition(inSync: [2]));

        Assert.Equal(ExpectedWaitReason, RollingRestartSamples.WaitReason(state));
    }

    [Fact]
    public void Combined_node_waits_for_its_partitions() =>
        Assert.Equal(
            "orders-brokers-2",
            RollingRestartSamples.NextPod(
                RollingRestartSamples.CombinedRoles.With(
                    RollingRestartSamples.Partition(replicas: [1, 2], inSync: [1], minInSync: 1)
                )
            )
        );

    [Fact]
    public void Quorum_leader_restarts_first_if_all_other_nodes_wait_for_its_replicas() =>
        Assert.Equal(
            "orders-brokers-0",
            RollingRestartSamples.NextPod(
                RollingRestartSamples.CombinedRoles.With(RollingRestartSamples.Partition(inSync: [1, 2]))
            )
        );

    [Fact]
    public void Partitions_on_other_brokers_do_not_matter() => AssertRestarts([1, 2], [1], 2);

    [Fact]
    public void Another_broker_restarts_first_while_a_partition_of_the_next_one_recovers()
    {
        var state = RollingRestartSamples.BrokersOnly.With(
            RollingRestartSamples.Partition(replicas: [0, 1], inSync: [0], minInSync: 1)
        );

        Assert.Equal("orders-brokers-1", RollingRestartSamples.NextPod(state));
        Assert.Equal("orders-brokers-2", RollingRestartSamples.NextPod(state.WithUpdatedPod("orders-brokers-1")));
        Assert.Equal(
            ExpectedWaitReason,
            RollingRestartSamples.WaitReason(
                state.WithUpdatedPod("orders-brokers-1").WithUpdatedPod("orders-brokers-2")
            )
        );
    }

    [Fact]
    public void Wait_reason_lists_all_partitions_that_block_the_restart()
    {
        var state = RollingRestartSamples.BrokersOnly.With(
            RollingRestartSamples.Partition("returns.v1", inSync: [0, 1]),
            RollingRestartSamples.Partition("rates.v1"),
            RollingRestartSamples.Partition(inSync: [0])
        );

        var wait = Assert.IsType<RollingRestartAction.Wait>(
            RollingRestartDecision.Next(state with { Order = ["orders-brokers-0"] })
        );

        Assert.Equal(
            "more replicas of orders.v1-0, returns.v1-0 to be in sync so that orders-brokers-0 can restart safely",
            wait.Reason
        );
        Assert.Equal("3 replicas not in sync", wait.Progress);
    }

    private static RollingRestartState WithFullDirectory(params PartitionHealth[] partitions) =>
        WithRequest("any reason", Growing, offlineVolume: 0, partitions);

    /// <summary>Returns a cluster whose brokers have the volumes 0 and 1, and in which broker 0 must restart.</summary>
    /// <param name="growth">The growth of volume 0.</param>
    private static RollingRestartState WithRequest(
        string? reason,
        string growth,
        int? offlineVolume,
        params PartitionHealth[] partitions
    )
    {
        var cluster = World.Desired(
            $$"""
            {"apiVersion":"gitopskafka.io/v1alpha1","kind":"KafkaCluster","metadata":{"name":"orders","namespace":"streaming"},
             "spec":{"version":"4.2.1","controllers":{"replicas":3},"brokers":{"replicas":3,
               "storage":{"volumes":[{"id":0,"size":"10Gi","growth":{{growth}} },{"id":1,"size":"10Gi"}]} } } }
            """
        );
        var world = new World().Has(cluster).HasNodesOf(cluster);
        var state = RollingRestartSamples
            .BrokersOnly.With(partitions)
            .With("orders-brokers-0", pod => pod with { RestartFor = reason });
        if (offlineVolume is { } volume)
            state = state.WithOfflineDirectory(0, NodeRoleView.LogDirOf(volume));
        return state with
        {
            Order = ["orders-brokers-0"],
            Shutdown = NodeShutdown.Of(world.GetLive(World.OrdersCluster), world.Observed),
        };
    }

    private static void AssertRestarts(int[] replicas, int[] inSync, int? minInSync) =>
        Assert.Equal(
            "orders-brokers-0",
            RollingRestartSamples.NextPod(WithSinglePartition(replicas, inSync, minInSync))
        );

    private static void AssertWaits(int[] replicas, int[] inSync, int? minInSync) =>
        Assert.Equal(
            ExpectedWaitReason,
            RollingRestartSamples.WaitReason(WithSinglePartition(replicas, inSync, minInSync))
        );

    private static RollingRestartState WithSinglePartition(int[] replicas, int[] inSync, int? minInSync) =>
        RollingRestartSamples.BrokersOnly.With(
            RollingRestartSamples.Partition(replicas: replicas, inSync: inSync, minInSync: minInSync)
        ) with
        {
            Order = ["orders-brokers-0"],
        };
}
