using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Clients.Bus;
using ResourceType = Confluent.Kafka.Admin.ResourceType;

namespace GitOpsKafka.Tests.Integration.Bus;

/// <summary>An event leaves the spool only when a real broker has stored it, and no event overtakes another.</summary>
[Collection(ProxiedBrokerCollection.Name)]
public sealed class EventDeliveryTests(ProxiedBroker kafka)
{
    private const string SizeLimit = "max.message.bytes";

    /// <summary>
    /// A broker without state for a producer accepts any sequence number. If a second batch is in flight when the first
    /// one fails, the broker stores the second, and librdkafka reports both as delivered.
    /// </summary>
    [SkippableTheory]
    [InlineData(ErrorCode.NotLeaderForPartition)] // A broker that has just restarted.
    [InlineData(ErrorCode.NotEnoughReplicas)]
    [InlineData(ErrorCode.InvalidRecord)] // The client does not retry this error.
    [InlineData(ErrorCode.DuplicateSequenceNumber)] // The client reports a delivery without an offset.
    public async Task Failed_first_batch_to_a_partition_is_neither_lost_nor_overtaken(ErrorCode error)
    {
        var options = CreateOptions($"first-batch-{(int)error}-events");
        var fault = kafka.Proxy.FailFirstProduce(options.Topic, error);
        await using var publisher = new TestPublisher(options);
        await publisher.ConnectAsync();

        await publisher.PublishAsync("orders");
        await fault.Intercepted.Task.WaitAsync(TestPublisher.Timeout);
        await publisher.PublishAsync("orders");
        // A correct publisher sends no second request yet, so this wait is expected to time out.
        await Task.WhenAny(fault.NextRequestSeen.Task, Task.Delay(TimeSpan.FromMilliseconds(500)));
        fault.Released.SetResult();

        Assert.Empty((await publisher.AssertAllDeliveredAsync()).Findings);
    }

    [SkippableFact]
    public async Task New_topic_accepts_the_largest_allowed_event()
    {
        var options = CreateOptions("large-events");
        options.MaxEventBytes = 3_000_000;
        await using var publisher = new TestPublisher(options);
        await publisher.ConnectAsync();

        await publisher.PublishAsync("orders", padding: 2_000_000);

        await publisher.AssertAllDeliveredAsync();
    }

    [SkippableFact]
    public async Task Size_limit_of_an_existing_topic_is_raised_for_a_spooled_event()
    {
        var options = CreateOptions("low-limit");
        await CreateTopicAsync(options, maxMessageBytes: 10_000);
        await using var publisher = new TestPublisher(options);
        await publisher.PublishAsync("orders", padding: 50_000);

        await publisher.StartAsync();

        await publisher.AssertAllDeliveredAsync();
        Assert.True(publisher.Log.Contains("Raised max.message.bytes of topic low-limit from 10000 to 1001024"));
    }

    [SkippableFact]
    public async Task Small_events_are_delivered_when_their_batch_exceeds_the_limit_of_an_unmanaged_topic()
    {
        var options = CreateOptions("small-batches");
        options.CreateTopic = false;
        await CreateTopicAsync(options, maxMessageBytes: 10_000);
        await using var publisher = new TestPublisher(options);
        for (var i = 0; i < 40; i++)
            await publisher.PublishAsync("orders", padding: 4000);

        await publisher.StartAsync();

        await publisher.AssertAllDeliveredAsync();
    }

    [SkippableFact]
    public async Task Oversized_event_on_an_unmanaged_topic_is_reported_and_delivered_once_the_limit_is_raised()
    {
        var options = CreateOptions("unmanaged");
        options.CreateTopic = false;
        await CreateTopicAsync(options, maxMessageBytes: 10_000);
        await using var publisher = new TestPublisher(options);
        await publisher.PublishAsync("orders", padding: 50_000);
        await publisher.PublishAsync("orders");

        await publisher.StartAsync();
        await Eventually.TrueAsync(
            () => Task.FromResult(publisher.Log.Contains("Set max.message.bytes of the topic to at least 1001024")),
            "the error that names the remedy"
        );
        Assert.Equal(2, publisher.PendingCount);

        using var admin = CreateAdmin(options);
        var topic = new ConfigResource { Type = ResourceType.Topic, Name = options.Topic };
        var limit = new ConfigEntry { Name = SizeLimit, Value = "1001024" };
        await admin.IncrementalAlterConfigsAsync(new() { [topic] = [limit] });
        await publisher.AssertAllDeliveredAsync();
    }

    private BusOptions CreateOptions(string topic)
    {
        Skip.If(kafka.SkipReason is not null, kafka.SkipReason);
        return new BusOptions
        {
            BootstrapServers = kafka.Proxy.Address,
            Topic = topic,
            Partitions = 2,
        };
    }

    private static IAdminClient CreateAdmin(BusOptions options) =>
        new AdminClientBuilder(new AdminClientConfig { BootstrapServers = options.BootstrapServers }).Build();

    private static async Task CreateTopicAsync(BusOptions options, int maxMessageBytes)
    {
        using var admin = CreateAdmin(options);
        var topic = new TopicSpecification
        {
            Name = options.Topic,
            NumPartitions = options.Partitions,
            ReplicationFactor = 1,
            Configs = new() { ["retention.ms"] = "-1", [SizeLimit] = $"{maxMessageBytes}" },
        };
        await admin.CreateTopicsAsync([topic]);
    }
}
