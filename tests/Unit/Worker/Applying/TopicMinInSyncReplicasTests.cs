using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

public sealed class TopicMinInSyncReplicasTests
{
    private readonly SimulatedPlatform _platform = new();

    /// <summary>
    /// Kafka would discard the eligible leader replicas of that partition, which would then never get a leader again.
    /// </summary>
    [Fact]
    public void Only_min_insync_replicas_waits_for_a_partition_without_in_sync_replicas() =>
        _platform.Run(async () =>
        {
            Assert.IsType<Outcome.Applied>(await ShortLivedWorker.ApplyAsync(_platform, World.Cluster(4)));
            Assert.IsType<Outcome.Applied>(
                await _platform.ApplyChangeAsync(World.Topic(config: """{"min.insync.replicas": 1}"""))
            );
            foreach (var broker in Enumerable.Range(0, 3))
                await _platform.DeletePodAsync($"orders-brokers-{broker}");

            var change = _platform.ApplyChangeAsync(
                World.Topic(config: """{"min.insync.replicas": 2, "retention.ms": -1}""")
            );
            await _platform.WaitAsync(2);

            var config = (await _platform.DescribeTopicAsync()).Config;
            Assert.Equal(("1", "-1"), (config["min.insync.replicas"], config["retention.ms"]));
            var ready = (await _platform.Api.GetAsync(World.Topic().Manifest.Key, default))!
                .At("status", "conditions")!
                .Value[0];
            Assert.Equal(
                "waiting for a replica of orders.v1-0 to be in sync before min.insync.replicas changes",
                ready.GetProperty("message").GetString()
            );

            Assert.IsType<Outcome.Applied>(await change);
            Assert.Equal("2", (await _platform.DescribeTopicAsync()).Config["min.insync.replicas"]);
            Assert.All((await _platform.DescribeTopicAsync()).Partitions, partition =>
                Assert.NotNull(partition.Leader)
            );
        });
}
