using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Simulation.Kafka;

public sealed class TopicTests
{
    private static readonly Dictionary<string, string> NoConfig = [];

    private readonly SimulatedPlatform _platform = new();

    [Fact]
    public void Topic_can_be_created_altered_and_deleted() =>
        Run(async () =>
        {
            await _platform.Orders.CreateTopicAsync(
                "orders.v1",
                2,
                3,
                new Dictionary<string, string> { ["retention.ms"] = "1000" },
                default
            );
            await _platform.Orders.IncreasePartitionsAsync("orders.v1", 5, default);
            await _platform.Orders.AlterTopicConfigAsync(
                "orders.v1",
                new Dictionary<string, string?> { ["retention.ms"] = null, ["cleanup.policy"] = "compact" },
                default
            );

            var topic = (await _platform.Orders.DescribeTopicsAsync(null, default))["orders.v1"];
            Assert.Equal([0, 1, 2, 3, 4], topic.Partitions.Select(partition => partition.Id));
            Assert.Equal([0, 1, 2], topic.Partitions.Select(partition => partition.Leader!.Value).Distinct().Order());
            Assert.Equal("cleanup.policy", Assert.Single(topic.Config).Key);

            Assert.True(await _platform.Orders.DeleteTopicAsync("orders.v1", default));
            Assert.False(await _platform.Orders.DeleteTopicAsync("orders.v1", default));
        });

    [Fact]
    public void Invalid_topic_requests_are_rejected() =>
        Run(async () =>
        {
            await _platform.Orders.CreateTopicAsync("orders.v1", 2, 3, NoConfig, default);

            await AssertRejectedAsync("already exists", () =>
                _platform.Orders.CreateTopicAsync("orders.v1", 1, 1, NoConfig, default)
            );
            await AssertRejectedAsync("collides with existing topic: orders.v1", () =>
                _platform.Orders.CreateTopicAsync("orders_v1", 1, 1, NoConfig, default)
            );
            await AssertRejectedAsync("Topic name is invalid", () =>
                _platform.Orders.CreateTopicAsync("orders/v1", 1, 1, NoConfig, default)
            );
            await AssertRejectedAsync("Unknown topic config name: retention", () =>
                _platform.Orders.CreateTopicAsync(
                    "payments",
                    1,
                    1,
                    new Dictionary<string, string> { ["retention"] = "1d" },
                    default
                )
            );
            await AssertRejectedAsync("would not be an increase", () =>
                _platform.Orders.IncreasePartitionsAsync("orders.v1", 1, default)
            );
            await AssertRejectedAsync("does not host this topic-partition", () =>
                _platform.Orders.AlterTopicConfigAsync("payments", new Dictionary<string, string?>(), default)
            );
        });

    [Theory]
    [InlineData("cleanup.policy", "delete, compact")]
    [InlineData("preallocate", "TRUE")]
    [InlineData("compression.type", " zstd ")]
    [InlineData("remote.log.copy.disable", "false")]
    public void Config_that_Kafka_accepts_is_accepted(string name, string value) =>
        Run(async () =>
        {
            await _platform.Orders.CreateTopicAsync(
                "orders.v1",
                1,
                3,
                new Dictionary<string, string> { [name] = value },
                default
            );

            Assert.Contains(name, (await _platform.Orders.DescribeTopicsAsync(null, default))["orders.v1"].Config.Keys);
        });

    [Theory]
    [InlineData("cleanup.policy", "delete, sometimes")]
    [InlineData("min.insync.replicas", "0")]
    [InlineData("retention.ms", "1.5")]
    public void Config_that_Kafka_rejects_is_rejected(string name, string value) =>
        Run(() =>
            AssertRejectedAsync($"Invalid value {value}", () =>
                _platform.Orders.CreateTopicAsync(
                    "orders.v1",
                    1,
                    3,
                    new Dictionary<string, string> { [name] = value },
                    default
                )
            )
        );

    [Fact]
    public void Listing_omits_only_internal_topics() =>
        Run(async () =>
        {
            await _platform.Orders.CreateTopicAsync("__consumer_offsets", 1, 3, NoConfig, default);
            await _platform.Orders.CreateTopicAsync("__debezium-heartbeat", 1, 3, NoConfig, default);

            Assert.Equal(["__debezium-heartbeat"], (await _platform.Orders.DescribeTopicsAsync(null, default)).Keys);
        });

    [Fact]
    public void Too_few_brokers_is_a_retriable_error() =>
        Run(async () =>
        {
            var failure = await Assert.ThrowsAsync<ServerApiException>(() =>
                _platform.Orders.CreateTopicAsync("payments", 1, 4, NoConfig, default)
            );

            Assert.Contains("only 3 broker(s) are registered", failure.Message, StringComparison.Ordinal);
            Assert.False(failure.IsRejection);
        });

    [Fact]
    public void Topics_are_deleted_with_their_cluster() =>
        Run(async () =>
        {
            var cluster = await _platform.ApplyAsync(OrdersCluster("""{"version": "4.2.1"}"""));
            await _platform.Orders.CreateTopicAsync("orders.v1", 2, 3, NoConfig, default);
            await _platform.Api.DeleteAsync(cluster.Key, null, default);

            Assert.Empty(await _platform.Orders.DescribeTopicsAsync(null, default));
        });

    private void Run(Func<Task> program) =>
        _platform.Run(async () =>
        {
            await _platform.ApplyAsync(Brokers());
            await _platform.WaitAsync(15);
            await program();
        });

    private static async Task AssertRejectedAsync(string message, Func<Task> call)
    {
        var rejection = await Assert.ThrowsAsync<ServerApiException>(call);
        Assert.True(rejection.IsRejection);
        Assert.Contains(message, rejection.Message, StringComparison.Ordinal);
    }
}
