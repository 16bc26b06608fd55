using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Integration.Connections;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Integration.Bus;

/// <summary>
/// Tests readers of a topic that is recreated with a lower leader epoch. librdkafka keeps the higher epoch, and retries
/// its rejected fetches without reporting an error.
/// </summary>
public sealed class StaleLeaderEpochTests
{
    private const string Topic = "events";

    [SkippableFact]
    public async Task Follower_receives_the_records_of_a_recreated_topic()
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        await using var broker = await KafkaBroker.StartNewAsync(CancellationToken.None);
        await CreateAsync(broker, "first");
        // The restart raises the leader epoch.
        await broker.StopAsync(CancellationToken.None);
        await broker.StartAsync(CancellationToken.None);
        var options = new BusOptions
        {
            BootstrapServers = broker.BootstrapServers,
            Topic = Topic,
            RequestTimeout = TimeSpan.FromSeconds(2),
        };
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        await using var records = new AuditLogReader(options, NullLogger<AuditLogReader>.Instance)
            .ReadAsync(new AuditLogStart.Beginning(), follow: true, timeout.Token)
            .GetAsyncEnumerator();
        Assert.True(await records.MoveNextAsync());

        using (var admin = ConnectTo(broker))
            await admin.DeleteTopicsAsync([Topic]);
        await CreateAsync(broker, "first", "second");

        while (records.Current.Key != "second")
            Assert.True(await records.MoveNextAsync());
    }

    [SkippableFact]
    public async Task Worker_handles_the_events_of_a_recreated_external_topic()
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        await using var broker = await KafkaBroker.StartNewAsync(CancellationToken.None);
        await using var host = new EventTopicHost();
        await host.StartAsync(broker.BootstrapServers, Topic);
        await host.PublishAsync();
        await host.AssertAllDeliveredAsync();
        await broker.StopAsync(CancellationToken.None);
        await broker.StartAsync(CancellationToken.None);
        for (var i = 0; i < 10; i++)
            await host.PublishAsync();
        await host.AssertAllDeliveredAsync();

        using var admin = ConnectTo(broker);
        await Eventually.TrueAsync(
            async () =>
            {
                var groups = await admin.ListConsumerGroupOffsetsAsync([new(Topic, null)]);
                return groups[0].Partitions.Sum(partition => partition.Offset.Value) == host.Published;
            },
            "the worker to commit its offsets"
        );
        await admin.DeleteTopicsAsync([Topic]);
        await admin.CreateTopicsAsync([
            new TopicSpecification
            {
                Name = Topic,
                NumPartitions = 2,
                Configs = new() { ["retention.ms"] = "-1" },
            },
        ]);
        for (var i = 0; i < 20; i++)
            await host.PublishAsync();

        await Eventually.TrueAsync(
            () => Task.FromResult(host.Handled == host.Published),
            "the worker to handle all events"
        );
    }

    private static IAdminClient ConnectTo(KafkaBroker broker) =>
        new AdminClientBuilder(new AdminClientConfig { BootstrapServers = broker.BootstrapServers }).Build();

    private static async Task CreateAsync(KafkaBroker broker, params string[] keys)
    {
        using var admin = ConnectTo(broker);
        await admin.CreateTopicsAsync([new TopicSpecification { Name = Topic, NumPartitions = 1 }]);
        var config = new ProducerConfig { BootstrapServers = broker.BootstrapServers };
        using var producer = new ProducerBuilder<string, string>(config).Build();
        foreach (var key in keys)
            await producer.ProduceAsync(Topic, new() { Key = key, Value = key });
    }
}
