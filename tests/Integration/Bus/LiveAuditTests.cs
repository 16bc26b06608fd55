using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Reading;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Integration.Bus;

/// <summary>Tests the audit commands on a real broker during leader elections and concurrent writes.</summary>
[Collection(ProxiedBrokerCollection.Name)]
public sealed class LiveAuditTests(ProxiedBroker kafka, ITestOutputHelper output)
{
    [SkippableFact]
    public async Task Verify_reports_no_gap_while_events_are_being_written()
    {
        // Use several topics, because each run reads the whole topic and would take longer than the previous run.
        var (topics, runsPerTopic) = Campaign.IsSoak ? (20, 5) : (1, 3);
        for (var topic = 1; topic <= topics; topic++)
            await VerifyWhileWritingAsync($"being-written-{topic}", runsPerTopic);
    }

    [SkippableTheory]
    [InlineData("verify")]
    [InlineData("list")]
    [InlineData("export")]
    public async Task Command_retries_while_the_broker_is_not_yet_the_leader(string command)
    {
        var options = CreateOptions($"electing-{command}");
        await using var publisher = new TestPublisher(options);
        await publisher.ConnectAsync();
        await publisher.PublishAsync("orders");
        await publisher.FlushAsync();
        var fault = kafka.Proxy.FailListOffsets(options.Topic, ErrorCode.NotLeaderForPartition, count: 3);

        var (code, text) = await AuditAsync(options.Topic, command);

        Assert.True(code == (command == "verify" ? ExitCode.NotAnchored : ExitCode.Success), text);
        Assert.True(fault.NextRequestSeen.Task.IsCompleted);
    }

    /// <summary><c>gitopskafka run</c> reads this way immediately after it has created the topic.</summary>
    [SkippableFact]
    public async Task Following_reader_retries_while_the_broker_is_not_yet_the_leader()
    {
        var options = CreateOptions("following");
        var start = new AuditLogStart.Since(TimeProvider.System.GetUtcNow());
        await using var publisher = new TestPublisher(options);
        await publisher.ConnectAsync();
        kafka.Proxy.FailListOffsets(options.Topic, ErrorCode.NotLeaderForPartition, count: 3);
        using var timeout = new CancellationTokenSource(TestPublisher.Timeout);
        var reader = new AuditLogReader(options, NullLogger<AuditLogReader>.Instance);

        var first = reader.ReadAsync(start, follow: true, timeout.Token).FirstAsync(timeout.Token).AsTask();
        await publisher.PublishAsync("orders");

        Assert.Equal("KafkaTopic/streaming/orders", (await first).Key);
    }

    [SkippableFact]
    public async Task Topic_id_changes_only_when_the_topic_is_recreated()
    {
        var options = CreateOptions("recreated");
        var config = new AdminClientConfig { BootstrapServers = options.BootstrapServers };
        using var admin = new AdminClientBuilder(config).Build();
        using var offsets = new AuditLogReader(options, NullLogger<AuditLogReader>.Instance).OpenOffsets();
        async Task<string?> ReadIdAsync() => (await offsets.ReadTopicIdAsync(CancellationToken.None)).Id;
        async Task<string> CreateAsync()
        {
            await admin.CreateTopicsAsync([new TopicSpecification { Name = options.Topic, NumPartitions = 1 }]);
            return await Eventually.GetAsync(ReadIdAsync, "the id of the topic");
        }

        var first = await CreateAsync();
        Assert.Equal(first, await ReadIdAsync());

        await admin.DeleteTopicsAsync([options.Topic]);
        await Eventually.TrueAsync(async () => await ReadIdAsync() is null, "the topic to disappear");

        Assert.NotEqual(first, await CreateAsync());
    }

    private async Task VerifyWhileWritingAsync(string topic, int runs)
    {
        await using var reconciler = new TestPublisher(CreateOptions(topic));
        await using var worker = new TestPublisher(CreateOptions(topic));
        await reconciler.ConnectAsync();
        await worker.ConnectAsync();
        await reconciler.PublishAsync("orders");
        await reconciler.FlushAsync();
        using var stop = new CancellationTokenSource();
        var writing = Task.WhenAll(WriteAsync(reconciler, stop.Token), WriteAsync(worker, stop.Token));
        try
        {
            for (var run = 1; run <= runs; run++)
            {
                var (code, text) = await AuditAsync(topic, "verify");
                Assert.True(code == ExitCode.NotAnchored, $"{topic}, run {run}: {text}");
                output.WriteLine($"{topic}, run {run}: {text.Trim().Split('\n')[^1]}");
            }
        }
        finally
        {
            await stop.CancelAsync();
            await writing;
        }
    }

    private static async Task WriteAsync(TestPublisher publisher, CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            for (var i = 0; i < 5; i++)
                await publisher.PublishAsync($"orders-{publisher.Published % 50}");
            await Task.Delay(TimeSpan.FromMilliseconds(50), CancellationToken.None);
        }
    }

    private async Task<(int Code, string Text)> AuditAsync(string topic, string command)
    {
        await using var text = new StringWriter();
        var services = LiveServices.Create() with { Console = new CliConsole(text, text) };
        string[] arguments = ["audit", command, "--bootstrap-servers", kafka.Proxy.Address, "--topic", topic];
        var code = await CommandRunner.InvokeAsync(arguments, services, CancellationToken.None);
        return (code, text.ToString());
    }

    private BusOptions CreateOptions(string topic)
    {
        Skip.If(kafka.SkipReason is not null, kafka.SkipReason);
        return new BusOptions { BootstrapServers = kafka.Proxy.Address, Topic = topic };
    }
}
