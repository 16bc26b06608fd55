using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Worker.Topics;

namespace GitOpsKafka.Tests.Integration.Bus;

/// <summary>Tests the worker's topic requests on a real broker.</summary>
[Collection(ProxiedBrokerCollection.Name)]
public sealed class TopicRequestTests(ProxiedBroker kafka)
{
    private static readonly ImmutableSortedDictionary<string, string> NoConfig = ImmutableSortedDictionary<
        string,
        string
    >.Empty;

    [SkippableFact]
    public async Task Topic_without_partitions_and_replication_factor_gets_the_cluster_defaults()
    {
        Skip.If(kafka.SkipReason is not null, kafka.SkipReason);
        using var admin = CreateAdmin(kafka.Proxy.Address);

        await WriteAsync(admin, new TopicEffect.CreateTopic("defaults", null, null, NoConfig));

        var topic = await Eventually.GetAsync(
            async () => (await admin.DescribeTopicsAsync(["defaults"], default)).GetValueOrDefault("defaults"),
            "the topic"
        );
        Assert.Equal((ProxiedBroker.DefaultPartitions, 1), (topic.Partitions.Length, topic.ReplicationFactor));
    }

    [SkippableTheory]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Adding_partitions_that_already_exist_is_retried(int count)
    {
        Skip.If(kafka.SkipReason is not null, kafka.SkipReason);
        using var admin = CreateAdmin(kafka.Proxy.Address);
        await WriteAsync(admin, new TopicEffect.CreateTopic($"grown-{count}", 3, 1, NoConfig));

        var failure = await Assert.ThrowsAsync<ServerApiException>(() =>
            WriteAsync(admin, new TopicEffect.AddPartitions($"grown-{count}", 1, count))
        );

        Assert.False(failure.IsRejection);
        Assert.Equal(TopicRequests.InvalidPartitionsError, failure.Code);
    }

    /// <summary>Uses a dedicated broker, which is killed before it has created all the partition directories.</summary>
    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Topic_with_the_maximum_partition_count_is_created()
    {
        Skip.If(kafka.SkipReason is not null, kafka.SkipReason);
        var settings = new Dictionary<string, string> { ["log.index.size.max.bytes"] = "1024" };
        await using var broker = await KafkaBroker.StartNewAsync(CancellationToken.None, settings: settings);
        using var admin = CreateAdmin(broker.BootstrapServers);
        var config = NoConfig.Add("retention.ms", "1000");
        var rejected = await Assert.ThrowsAsync<ServerApiException>(() =>
            admin.CreateTopicAsync("large", 9_999, 1, config, default)
        );
        Assert.True(rejected.IsRejection, rejected.Message);

        await WriteAsync(admin, new TopicEffect.CreateTopic("large", 10_000, 1, config));

        var repeated = await Assert.ThrowsAsync<ServerApiException>(() =>
            admin.IncreasePartitionsAsync("large", 10_000, default)
        );
        Assert.Contains("already has 10000 partition", repeated.Message, StringComparison.Ordinal);
    }

    private static KafkaAdmin CreateAdmin(string address) => new(address, TimeSpan.FromMinutes(1));

    private static Task WriteAsync(KafkaAdmin admin, Effect effect) =>
        TopicWriter.SendAsync(admin, effect, CancellationToken.None);
}
