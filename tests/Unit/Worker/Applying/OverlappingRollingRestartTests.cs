using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Tests.Support.Workers;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

/// <summary>
/// Tests changes to a cluster on which another worker has started a rolling restart or is still running one.
/// </summary>
public sealed class OverlappingRollingRestartTests
{
    private readonly RollingRestartFixture _fixture = new();

    /// <summary>
    /// One worker is slow, as when a consumer group rebalance has reassigned its work and it has not noticed yet.
    /// </summary>
    [Fact]
    public void Two_concurrent_workers_restart_nodes_without_losing_availability() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good"));
            await _fixture.Platform.WaitAsync(10);
            await _fixture.Platform.Orders.CreateTopicAsync(
                "orders.v1",
                3,
                3,
                new Dictionary<string, string>(),
                default
            );
            var before = await _fixture.GetPodUidsAsync();

            await Task.WhenAll(
                _fixture.ApplyAsync(
                    RollingRestartFixture.Cluster("better"),
                    publisher: new SlowEventPublisher(() => _fixture.Platform.WaitAsync(3))
                ),
                _fixture.ApplyAsync(RollingRestartFixture.Cluster("better"))
            );

            Assert.Empty((await _fixture.GetPodUidsAsync()).Intersect(before));
            Assert.Equal(0, _fixture.Platform.Kafka.UnavailableWrites);
            Assert.Equal(0, _fixture.Platform.OrdersCluster.QuorumLosses);
        });

    [Fact]
    public void Upgrade_succeeds_after_an_interrupted_upgrade_to_another_version() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good", "3.9.2"));
            await _fixture.Platform.WaitAsync(10);
            await _fixture.CrashAtRestartAsync(2, RollingRestartFixture.Cluster("good", "4.2.1"));

            Assert.IsType<Outcome.Applied>(await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good", "4.3.1")));

            Assert.All((await _fixture.Platform.Api.ListAsync(ResourceType.Pods, null, null, default)).Items, pod =>
                Assert.Equal("4.3.1", pod.Annotation(NodeAnnotations.Version))
            );
            Assert.Equal(0, _fixture.Platform.OrdersCluster.QuorumLosses);
        });
}
