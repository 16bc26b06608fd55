namespace GitOpsKafka.Tests.Unit.Worker.Applying;

public sealed class MinInSyncReplicasRaceTests
{
    private readonly RollingRestartFixture _fixture = new();

    /// <summary>
    /// The lower retention needs a confirmation, which the worker requests after it has checked the in-sync replicas.
    /// A broker stops after that check, so the new <c>min.insync.replicas</c> would clear its eligibility as a leader.
    /// </summary>
    [Fact]
    public void Broker_that_stops_before_the_confirmation_leaves_no_partition_without_a_leader() =>
        _fixture.Platform.Run(async () =>
        {
            var platform = _fixture.Platform;
            await _fixture.ApplyAsync(Cluster("""{"min.insync.replicas": 2}"""));
            // The topic has its own retention, so the lower default needs no approval.
            var config = new Dictionary<string, string> { ["retention.ms"] = "86400000" };
            await platform.Orders.CreateTopicAsync("orders.v1", 3, 1, config, default);
            var healthChecks = 0;
            var kafka = new ObservedKafka(platform.Kafka, () =>
            {
                if (++healthChecks == 1)
                    platform.Nodes.Restart(new ObjectKey(ResourceType.Pods, "streaming", "orders-brokers-2"));
            });

            var outcome = await _fixture.ApplyAsync(
                Cluster("""{"min.insync.replicas": 1, "log.retention.ms": 60000}"""),
                kafka: kafka
            );

            Assert.IsType<Outcome.Applied>(outcome);
            Assert.NotEqual(0, healthChecks);
            Assert.Equal("1", platform.OrdersCluster.SettingsOf(0)["min.insync.replicas"].ClusterWide);
            var topic = (await platform.Orders.DescribeTopicsAsync(null, default))["orders.v1"];
            Assert.All(topic.Partitions, partition => Assert.NotNull(partition.Leader));
        });

    private static DesiredResource Cluster(string config) => RollingRestartFixture.Cluster("good", config: config);

    /// <summary>Wraps Kafka clusters, and runs a callback after each health query.</summary>
    private sealed class ObservedKafka(IKafkaAdminProvider inner, Action afterHealthQuery) : IKafkaAdminProvider
    {
        public IKafkaAdmin For(ResourceKey cluster) => new Admin(inner.For(cluster), afterHealthQuery);

        private sealed class Admin(IKafkaAdmin inner, Action afterHealthQuery) : DelegatingKafkaAdmin
        {
            protected override async Task<T> CallAsync<T>(
                KafkaCall call,
                Func<IKafkaAdmin, Task<T>> invoke,
                CancellationToken cancellationToken
            )
            {
                var result = await invoke(inner);
                if (call.Operation == nameof(IKafkaAdmin.DescribeHealthAsync))
                    afterHealthQuery();
                return result;
            }
        }
    }
}
