using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Reading;
using GitOpsKafka.Tests.Integration.Connections;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Integration.Bus;

/// <summary>
/// Tests the consumers of a topic that is recreated. If a restart has raised the leader epoch of the old topic,
/// librdkafka keeps that epoch, and retries its rejected fetches without reporting an error.
/// </summary>
public sealed class StaleLeaderEpochTests
{
    private const string Topic = "events";

    [SkippableTheory]
    [InlineData(true, "new")]
    [SoakData(false, "later")]
    public async Task Follower_receives_the_records_of_a_recreated_topic(bool isIdReadable, string expected)
    {
        await using var broker = await StartBrokerAsync();
        using var admin = ConnectTo(broker);
        await CreateAsync(admin, partitions: 1);
        await ProduceAsync(broker, "old");
        await RestartAsync(broker);
        // The consumer reports a missing topic immediately, as it does once it has run for 30 s.
        var properties = new Dictionary<string, string> { ["topic.metadata.propagation.max.ms"] = "0" };
        if (!isIdReadable)
            properties["ssl.cipher.suites"] = "HIGH";
        var options = new BusOptions
        {
            BootstrapServers = broker.BootstrapServers,
            Topic = Topic,
            RequestTimeout = TimeSpan.FromSeconds(2),
            Kafka = properties,
        };
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        await using var records = new AuditLogReader(options, NullLogger<AuditLogReader>.Instance)
            .ReadAsync(new AuditLogStart.Beginning(), follow: true, timeout.Token)
            .GetAsyncEnumerator();
        Assert.True(await records.MoveNextAsync());

        // The follower reads the id in the background, and must then see that the topic is missing.
        await Task.Delay(4 * options.RequestTimeout, timeout.Token);
        await admin.DeleteTopicsAsync([Topic]);
        await Task.Delay(options.RequestTimeout, timeout.Token);
        await CreateAsync(admin, partitions: 1);
        await ProduceAsync(broker, "new", "later");

        Assert.True(await records.MoveNextAsync());
        Assert.Equal(expected, records.Current.Key);
    }

    [SkippableTheory]
    [InlineData(true)]
    [SoakData(false)]
    public async Task Worker_handles_the_events_of_a_recreated_external_topic(bool wasRestarted)
    {
        await using var broker = await StartBrokerAsync();
        await using var host = new EventTopicHost { CredentialsInterval = wasRestarted ? "200ms" : "10s" };
        using var admin = ConnectTo(broker);
        await CreateAsync(admin, partitions: 2);
        if (wasRestarted)
            await RestartAsync(broker);
        await host.StartAsync(broker.BootstrapServers, Topic);
        for (var i = 0; i < 10; i++)
            await host.PublishAsync();
        await host.AssertAllDeliveredAsync();

        await admin.DeleteTopicsAsync([Topic]);
        // The broker learns of both changes after the controller, and appends to the old topic until then.
        await WaitForTopicsAsync(admin, 0);
        await CreateAsync(admin, partitions: 2);
        await WaitForTopicsAsync(admin, 1);
        for (var i = 0; i < 20; i++)
            await host.PublishAsync();

        await Eventually.TrueAsync(
            () => Task.FromResult(host.Handled == host.Published),
            "the worker to handle all events"
        );
    }

    private static Task WaitForTopicsAsync(IAdminClient admin, int count) =>
        Eventually.TrueAsync(
            () =>
            {
                var topics = admin.GetMetadata(TimeSpan.FromSeconds(30)).Topics;
                return Task.FromResult(
                    topics.Count(topic => topic.Topic.StartsWith(Topic, StringComparison.Ordinal)) == count
                );
            },
            $"the broker to have {count} topics"
        );

    private static Task<KafkaBroker> StartBrokerAsync()
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        var settings = new Dictionary<string, string> { ["auto.create.topics.enable"] = "false" };
        return KafkaBroker.StartNewAsync(CancellationToken.None, settings: settings);
    }

    private static async Task RestartAsync(KafkaBroker broker)
    {
        await broker.StopAsync(CancellationToken.None);
        await broker.StartAsync(CancellationToken.None);
    }

    private static IAdminClient ConnectTo(KafkaBroker broker) =>
        new AdminClientBuilder(new AdminClientConfig { BootstrapServers = broker.BootstrapServers }).Build();

    private static Task CreateAsync(IAdminClient admin, int partitions) =>
        admin.CreateTopicsAsync([
            new TopicSpecification
            {
                Name = Topic,
                NumPartitions = partitions,
                Configs = new() { ["retention.ms"] = "-1" },
            },
        ]);

    private static async Task ProduceAsync(KafkaBroker broker, params string[] keys)
    {
        var config = new ProducerConfig { BootstrapServers = broker.BootstrapServers };
        using var producer = new ProducerBuilder<string, string>(config).Build();
        foreach (var key in keys)
            await producer.ProduceAsync(Topic, new() { Key = key, Value = key });
    }
}
