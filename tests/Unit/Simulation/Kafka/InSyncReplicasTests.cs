using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Simulation.Kafka;

public sealed class InSyncReplicasTests
{
    private static readonly Dictionary<string, string> MinIsrOfTwo = new() { ["min.insync.replicas"] = "2" };

    private readonly SimulatedPlatform _platform = new();

    [Fact]
    public void Requests_fail_until_a_broker_is_ready() =>
        _platform.Run(async () =>
        {
            await _platform.ApplyAsync(Brokers());

            var failure = await Assert.ThrowsAsync<ServerApiException>(() =>
                _platform.Orders.DescribeClusterAsync(default)
            );

            Assert.False(failure.IsRejection);
            await _platform.WaitAsync(11);
            Assert.Equal(
                [0, 1, 2],
                (await _platform.Orders.DescribeClusterAsync(default)).Brokers.Select(broker => broker.Id)
            );
        });

    [Fact]
    public void Restarted_broker_leaves_the_isr_and_rejoins_after_catching_up() =>
        _platform.Run(async () =>
        {
            await StartAsync();
            await _platform.DeletePodAsync("orders-brokers-0");
            var degraded = await FirstPartitionAsync();
            Assert.Equal(1, degraded.Leader);
            Assert.Equal<int>([1, 2], degraded.InSyncReplicas);

            await _platform.WaitAsync(16);
            Assert.Equal<int>([1, 2], (await FirstPartitionAsync()).InSyncReplicas);
            await _platform.WaitAsync(3);
            Assert.Equal<int>([1, 2, 0], (await FirstPartitionAsync()).InSyncReplicas);
            Assert.Equal(0, _platform.Kafka.UnavailableWrites);
        });

    [Fact]
    public void Overlapping_restarts_record_unavailable_writes_for_every_partition() =>
        _platform.Run(async () =>
        {
            await StartAsync();
            await _platform.DeletePodAsync("orders-brokers-0");
            await _platform.WaitAsync(16);

            // Broker 0 is ready but not yet in sync. A rolling restart must not continue at this point.
            await _platform.DeletePodAsync("orders-brokers-1");

            Assert.Equal(6, _platform.Kafka.UnavailableWrites);
            var incident = _platform.OrdersCluster.UnavailableWrites[0];
            Assert.Equal(("orders.v1", 1, 2), (incident.Topic, incident.InSync, incident.Minimum));
        });

    [Fact]
    public void Partition_has_no_leader_until_its_last_in_sync_replica_returns() =>
        _platform.Run(async () =>
        {
            await StartAsync(version: "3.9.2");
            await RestartAllBrokersAsync();
            await _platform.WaitAsync(3);

            var leaderless = await FirstPartitionAsync();
            Assert.Null(leaderless.Leader);
            Assert.Equal<int>([2], leaderless.InSyncReplicas);

            await _platform.WaitAsync(30);
            var recovered = await FirstPartitionAsync();
            Assert.Equal(2, recovered.Leader);
            Assert.Equal<int>([2, 0, 1], recovered.InSyncReplicas);
        });

    [Fact]
    public void Eligible_leader_replica_is_elected_on_Kafka_4() =>
        _platform.Run(async () =>
        {
            await StartAsync(version: "4.2.1");
            await RestartAllBrokersAsync();
            await _platform.WaitAsync(3);

            // Broker 0 has also returned, but it is not eligible: two other replicas were still in sync when it left.
            var recovered = await FirstPartitionAsync();
            Assert.Equal(1, recovered.Leader);
            Assert.Equal<int>([1], recovered.InSyncReplicas);
        });

    /// <summary>At the topic level, this happens only if the value changes.</summary>
    [Theory]
    [InlineData("4.2.1", false, "2", false)]
    [InlineData("4.2.1", false, "1", true)]
    [InlineData("4.2.1", false, null, true)]
    [InlineData("4.2.1", true, "1", true)]
    [InlineData("3.9.2", true, "1", false)]
    public void Setting_min_isr_leaves_a_partition_with_an_empty_isr_permanently_leaderless(
        string version,
        bool isClusterWide,
        string? minIsr,
        bool staysLeaderless
    ) =>
        _platform.Run(async () =>
        {
            await StartAsync(version: version);
            await _platform.Orders.CreateTopicAsync("returns", 3, 1, MinIsrOfTwo, default);
            await _platform.DeletePodAsync("orders-brokers-1");

            var change = new Dictionary<string, string?> { ["min.insync.replicas"] = minIsr };
            await (
                isClusterWide
                    ? _platform.Orders.AlterBrokerConfigAsync(null, change, default)
                    : _platform.Orders.AlterTopicConfigAsync("returns", change, default)
            );
            await _platform.WaitAsync(30);

            var returns = (await _platform.Orders.DescribeTopicsAsync(["returns"], default))["returns"];
            Assert.Equal(staysLeaderless ? 1 : 0, returns.Partitions.Count(partition => partition.Leader is null));
        });

    [Fact]
    public void Reassignment_keeps_the_old_replicas_until_a_target_replica_is_in_sync() =>
        _platform.Run(async () =>
        {
            await StartAsync();
            await _platform.DeletePodAsync("orders-brokers-1");
            await _platform.WaitAsync(16);

            Assert.Empty(
                await _platform.Orders.ReassignAsync(
                    [new PartitionPlacement(new PartitionId("orders.v1", 0), [1])],
                    default
                )
            );
            Assert.Equal(0, (await FirstPartitionAsync()).Leader);

            await _platform.WaitAsync(5);
            var reassigned = await FirstPartitionAsync();
            Assert.Equal(1, reassigned.Leader);
            Assert.Equal<int>([1], reassigned.Replicas);
        });

    [Fact]
    public void Broker_on_a_failed_node_is_unresponsive_but_stays_in_sync_until_its_session_expires() =>
        _platform.Run(async () =>
        {
            await StartAsync();
            var pod = (
                await _platform.Api.GetAsync(new ObjectKey(ResourceType.Pods, "streaming", "orders-brokers-0"), default)
            )!;
            _platform.Nodes.FailNode(pod.Key, isDetected: false);
            _platform.Kafka.MakeUnresponsive(pod);

            var health = await _platform.Orders.DescribeHealthAsync(hasQuorum: false, default);
            Assert.IsType<Observed<ImmutableArray<LogDirView>>.Unknown>(health.LogDirs[0]);
            Assert.DoesNotContain(health.Partitions, partition => partition.IsUnderReplicated);

            await _platform.WaitAsync(10);
            Assert.Equal<int>([1, 2], (await FirstPartitionAsync()).InSyncReplicas);
            _platform.Nodes.RestoreNode(pod.Key);
            await _platform.WaitAsync(14);
            Assert.Equal<int>([1, 2, 0], (await FirstPartitionAsync()).InSyncReplicas);
        });

    [Fact]
    public void Topic_without_min_isr_inherits_the_cluster_default() =>
        _platform.Run(async () =>
        {
            await _platform.ApplyAsync(OrdersCluster("""{"version": "4.2.1", "config": {"min.insync.replicas": 3}}"""));
            await StartAsync(new Dictionary<string, string>());

            await _platform.DeletePodAsync("orders-brokers-0");

            Assert.Equal(6, _platform.Kafka.UnavailableWrites);
        });

    [Fact]
    public void Quorum_loss_is_counted_and_fails_writes() =>
        _platform.Run(async () =>
        {
            await _platform.ApplyAsync(Brokers(role: "controller"));
            await StartAsync();
            await _platform.DeletePodAsync("orders-controllers-0");
            Assert.Equal(0, _platform.OrdersCluster.QuorumLosses);
            await _platform.DeletePodAsync("orders-controllers-1");

            Assert.Equal(1, _platform.OrdersCluster.QuorumLosses);
            var failure = await Assert.ThrowsAsync<ServerApiException>(() =>
                _platform.Orders.DeleteTopicAsync("orders.v1", default)
            );
            Assert.False(failure.IsRejection);
        });

    /// <summary>Restarts brokers 0 and 1 together, and broker 2 two seconds before they return.</summary>
    private async Task RestartAllBrokersAsync()
    {
        await _platform.DeletePodAsync("orders-brokers-0");
        await _platform.DeletePodAsync("orders-brokers-1");
        await _platform.WaitAsync(13);
        await _platform.DeletePodAsync("orders-brokers-2");
    }

    private async Task StartAsync(Dictionary<string, string>? config = null, string version = "4.2.1")
    {
        var brokers = Brokers().ToNode();
        brokers["spec"]!["template"]!["metadata"]!["annotations"] = new JsonObject
        {
            [NodeAnnotations.Version] = version,
        };
        await _platform.ApplyAsync(KubeObject.Of(ResourceType.StatefulSets, brokers));
        await _platform.WaitAsync(15);
        await _platform.Orders.CreateTopicAsync("orders.v1", 6, 3, config ?? MinIsrOfTwo, default);
    }

    private async Task<PartitionView> FirstPartitionAsync() =>
        (await _platform.Orders.DescribeTopicsAsync(["orders.v1"], default))["orders.v1"].Partitions[0];
}
