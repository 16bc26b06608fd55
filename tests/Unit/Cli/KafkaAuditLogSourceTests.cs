using GitOpsKafka.Cli;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Clients.Bus.Reading;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Tests.Unit.Clients.Bus;
using GitOpsKafka.Tests.Unit.Core.Events;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>Tests reading the audit log from mock brokers that implement the Kafka protocol.</summary>
public sealed class KafkaAuditLogSourceTests(MockBusFixture bus) : IClassFixture<MockBusFixture>
{
    [Fact]
    public async Task Audit_log_is_read_to_its_end()
    {
        var options = bus.NewTopicOptions();
        await MockBusFixture.ProduceAsync(
            options,
            ("KafkaTopic/streaming/orders", "one"u8.ToArray()),
            ("KafkaTopic/streaming/orders", "two"u8.ToArray())
        );

        Assert.Equal(
            ["one", "two"],
            (await CreateSource(options).ReadAsync(null, CancellationToken.None).ToListAsync()).Select(DecodeText)
        );
    }

    [Fact]
    public async Task Missing_topic_is_an_error_not_an_empty_audit_log()
    {
        var options = bus.NewTopicOptions();
        options.Topic = "misspelt";

        var failure = await Assert.ThrowsAsync<AuditLogException>(async () =>
            await CreateSource(options).ReadAsync(null, CancellationToken.None).ToListAsync()
        );

        Assert.StartsWith("topic misspelt not found at ", FailureMessages.Describe(failure), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Snapshot_waits_for_an_event_that_arrives_after_its_successor()
    {
        var options = bus.NewTopicOptions();
        var (first, second) = TwoEventsInDifferentPartitions();
        await MockBusFixture.ProduceAsync(options, second);
        var read = new List<AuditLogRecord>();

        await foreach (var record in CreateSource(options).ReadSnapshotAsync(CancellationToken.None))
        {
            read.Add(record);
            if (read.Count == 1)
                await MockBusFixture.ProduceAsync(options, first);
        }

        Assert.Equal(2, read.Count);
        Assert.Empty(AuditLogVerifier.Verify(read).Findings);
    }

    [Fact]
    public async Task Snapshot_keeps_a_gap_that_is_not_filled_in_time()
    {
        var options = bus.NewTopicOptions();
        await MockBusFixture.ProduceAsync(options, TwoEventsInDifferentPartitions().Second);

        var read = await CreateSource(options, gapTimeoutMs: 100)
            .ReadSnapshotAsync(CancellationToken.None)
            .ToListAsync();

        Assert.IsType<AuditLogFinding.Missing>(Assert.Single(AuditLogVerifier.Verify(read).Findings));
    }

    private static ((string, byte[]) First, (string, byte[]) Second) TwoEventsInDifferentPartitions()
    {
        var first = SampleAuditLog.Seal(0, 1, ChainHead.Start("reconciler-1"));
        var second = Enumerable
            .Range(1, 20)
            .Select(topic => SampleAuditLog.Seal(topic, 1, first.Head))
            .First(next => KeyPartitioner.PartitionFor(Key(next), 4) != KeyPartitioner.PartitionFor(Key(first), 4));
        return ((Key(first), first.Bytes.ToArray()), (Key(second), second.Bytes.ToArray()));

        static string Key(SealedEvent sealedEvent) => sealedEvent.Envelope.Subject.ToString();
    }

    private static KafkaAuditLogSource CreateSource(BusOptions options, int gapTimeoutMs = 15_000)
    {
        var target = new EventTopicTarget(options.BootstrapServers, options.Topic, options.Kafka);
        var reader = new AuditLogReader(options, NullLogger<AuditLogReader>.Instance);
        return new KafkaAuditLogSource(reader, target) { GapTimeout = TimeSpan.FromMilliseconds(gapTimeoutMs) };
    }

    private static string DecodeText(AuditLogRecord record) => System.Text.Encoding.UTF8.GetString(record.Bytes.Span);
}
