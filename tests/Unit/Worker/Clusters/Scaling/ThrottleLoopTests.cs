using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Kafka.Moving;
using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using GitOpsKafka.Worker.Clusters.Scaling;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Scaling;

/// <summary>
/// Tests a cluster that has a throttle but no reassignment in progress, because its data has not been moved after
/// scaling.
/// </summary>
public sealed class ThrottleLoopTests
{
    private readonly ScalingFixture _cluster = new();

    [Theory]
    [InlineData("Reconciling", "1000")]
    [InlineData("Stalled", null)]
    public void Throttle_is_kept_only_while_the_cluster_is_reconciling(string condition, string? expected) =>
        _cluster.Run(3, async () =>
        {
            var platform = _cluster.Platform;
            await platform.Api.SetStatusAsync(
                ResourceKinds.ObjectOf(World.OrdersCluster),
                $$"""
                {"scaling": {{World.Scaling(kept: 2, all: 3).ToJsonString()}},
                 "conditions": [{"type": "{{condition}}", "status": "True"}] }
                """
            );
            await platform.Orders.AlterBrokerConfigAsync(
                0,
                new Dictionary<string, string?> { [MoveThrottle.FollowerRate] = "1000" },
                default
            );

            await RunLoopAsync(platform);

            Assert.Equal(
                expected,
                platform.OrdersCluster.SettingsOf(0).GetValueOrDefault(MoveThrottle.FollowerRate)?.PerBroker
            );
        });

    /// <summary>Otherwise the planning of these topics would keep treating their replicas as moving.</summary>
    [Fact]
    public void Throttled_replica_lists_are_removed_from_topics_even_without_a_rate_limit() =>
        _cluster.Run(3, async () =>
        {
            await new ReplicaThrottle(_cluster.Platform.Orders).SetAsync(
                null,
                ["orders.v1"],
                [new ReassignmentView(new PartitionId("orders.v1", 0), [0, 1, 2, 3], [3], [0])],
                default
            );
            Assert.Contains((await _cluster.DescribeTopicsAsync()).SelectMany(topic => topic.Config.Keys), name =>
                name == MoveThrottle.FollowerReplicas
            );

            await RunLoopAsync(_cluster.Platform);

            Assert.DoesNotContain((await _cluster.DescribeTopicsAsync()).SelectMany(topic => topic.Config.Keys), name =>
                name == MoveThrottle.FollowerReplicas
            );
        });

    /// <summary>Runs the loop long enough for two polls.</summary>
    private static async Task RunLoopAsync(SimulatedPlatform platform)
    {
        var caches = platform.CreateCaches();
        await using var loops = new BackgroundLoops(caches.RunAsync, token =>
            TestLoops.RunAsync(
                new ThrottleLoop(platform.Kafka, NullLogger<ThrottleLoop>.Instance),
                caches,
                platform.Clock,
                new WorkerAssignment(),
                token
            )
        );
        await platform.WaitAsync(660);
    }
}
