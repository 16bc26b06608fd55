using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

/// <summary>Tests a topic whose KafkaCluster exists but has no brokers yet.</summary>
public sealed class TopicProgressDeadlineTests
{
    [Fact]
    public void Topic_change_waits_while_the_cluster_status_keeps_changing() =>
        Run(
            async (platform, change) =>
            {
                for (var minute = 1; minute <= 20; minute++)
                {
                    await platform.WaitAsync(60);
                    await SetClusterStatusAsync(platform, $"node {minute} is on its way");
                }

                Assert.False(change.IsCompleted);
                await platform.WaitAsync(150);
                Assert.True(change.IsCompleted);
            }
        );

    [Fact]
    public void Topic_change_fails_for_a_retry_when_the_cluster_makes_no_progress() =>
        Run(
            async (platform, change) =>
            {
                await platform.WaitAsync(110);
                Assert.False(change.IsCompleted);

                await platform.WaitAsync(15);
                Assert.True(Assert.IsType<Outcome.Failed>(await change).IsRetried);
            }
        );

    private static void Run(Func<SimulatedPlatform, Task<Outcome>, Task> test)
    {
        var platform = new SimulatedPlatform();
        platform.Run(async () =>
        {
            await platform.ApplyAsync(World.Cluster().Manifest);
            await using var services = platform.WorkerServices().BuildServiceProvider();
            var change = services.ApplyAsync(
                ChangeRequests.Of(World.Topic(), "change-1", ChangeOperation.Create),
                World.Topic()
            );
            await test(platform, change);
            await change;
        });
    }

    private static Task<KubeObject> SetClusterStatusAsync(SimulatedPlatform platform, string message) =>
        platform.Api.SetStatusAsync(World.Cluster().Manifest.Key, $$"""{"version": "{{message}}"}""");
}
