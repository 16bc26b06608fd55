using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Clients.Bus.Reading;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.History.Feed;
using GitOpsKafka.Queries.History.Verification;
using GitOpsKafka.Tests.Support.Events;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Integration.Bus;

/// <summary>Tests the console's index and verifier on a real topic that is recreated with the same offsets.</summary>
[Collection(ProxiedBrokerCollection.Name)]
public sealed class RecreatedEventTopicTests(ProxiedBroker kafka)
{
    [SkippableTheory]
    [InlineData(true)]
    [SoakData(false)]
    public async Task Console_notices_a_copy_of_the_topic_in_which_one_event_was_replaced(bool isIdReadable)
    {
        Skip.If(kafka.SkipReason is not null, kafka.SkipReason);
        var topic = $"copied-{isIdReadable}";
        var log = new HistoryLog();
        foreach (var subject in new[] { "First", "Second", "Third" })
            log.Observe(subject);
        using var admin = new AdminClientBuilder(
            new AdminClientConfig { BootstrapServers = kafka.Proxy.Address }
        ).Build();
        await CreateAsync(admin, topic, log.Records);

        var properties = new Dictionary<string, string>();
        if (!isIdReadable)
            properties["ssl.cipher.suites"] = "HIGH";
        var options = new AuditIndexOptions
        {
            FindTopicAsync = _ => Task.FromResult(new EventTopicTarget(kafka.Proxy.Address, topic, properties)),
        };
        var connector = new KafkaEventTopicConnector(options, NullLogger<AuditLogReader>.Instance);
        // The clock stands still while the topic is recreated, so the console does not see it missing.
        var time = new FakeTimeProvider();
        var monitor = new VerificationMonitor();
        using var index = new AuditIndex(time);
        using var loop = new AuditIndexLoop(index, connector, time, NullLogger<AuditIndexLoop>.Instance);
        var verifier = new BackgroundVerifier(
            connector,
            index,
            options,
            monitor,
            time,
            NullLogger<BackgroundVerifier>.Instance
        );
        Task<bool> ShowsAsync(string subjects)
        {
            time.Advance(loop.CheckInterval);
            var commits = index.Commits(Viewer.Unrestricted, new CommitFilter(), 0, 10).Items;
            return Task.FromResult(string.Join(", ", commits.Select(commit => commit.Subject)) == subjects);
        }

        using (var connection = await connector.ConnectAsync(default))
            Assert.Equal(isIdReadable, (await connection.DescribeAsync(default)).Id is not null);
        await loop.StartAsync(default);
        try
        {
            await Eventually.TrueAsync(() => ShowsAsync("Third, Second, First"), "the index to load");
            await verifier.RunOnceAsync(default);
            Assert.True(monitor.State.Result?.Report.IsIntact, monitor.State.Problem);
            time.Advance(TimeSpan.FromMinutes(10));

            await admin.DeleteTopicsAsync([topic]);
            await CreateAsync(admin, topic, log.Records.SetItem(1, log.Records[0]));
            await verifier.RunOnceAsync(default);

            Assert.False(monitor.State.Result?.Report.IsIntact, monitor.State.Problem);
            await Eventually.TrueAsync(() => ShowsAsync("Third, First"), "the index to match the new topic");
        }
        finally
        {
            await loop.StopAsync(default);
        }
    }

    private async Task CreateAsync(IAdminClient admin, string topic, IEnumerable<AuditLogRecord> records)
    {
        await admin.CreateTopicsAsync([new TopicSpecification { Name = topic, NumPartitions = 1 }]);
        var config = new ProducerConfig { BootstrapServers = kafka.Proxy.Address, EnableIdempotence = true };
        using var producer = new ProducerBuilder<string, byte[]>(config).Build();
        foreach (var record in records)
            await producer.ProduceAsync(topic, new() { Key = record.Key, Value = record.Bytes.ToArray() });
    }
}
