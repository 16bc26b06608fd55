using Confluent.Kafka;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Reading;
using GitOpsKafka.Tests.Support.Events;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Clients.Bus;

/// <summary>
/// Tests a partition that had three records when the read started, and whose leader now reports only two.
/// </summary>
public sealed class PartitionEndTests(MockBusFixture bus) : IClassFixture<MockBusFixture>
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Reader_waits_for_a_record_that_a_new_leader_reports_late(bool isMerged)
    {
        var options = await CreateTopicWithTwoRecordsAsync();
        options.RequestTimeout = TimeSpan.FromMinutes(1);
        var reading = Task.Run(() => Read(options, isMerged));

        await Task.WhenAny(reading, Task.Delay(TimeSpan.FromSeconds(1)));
        await MockBusFixture.ProduceAtAsync(options, [(0, SampleEvents.Noon), (0, SampleEvents.Noon)]);

        Assert.Equal([0, 1, 2], (await reading).Select(record => record.Offset));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Read_fails_when_the_missing_record_never_arrives(bool isMerged)
    {
        var options = await CreateTopicWithTwoRecordsAsync();
        options.RequestTimeout = TimeSpan.FromMilliseconds(300);

        var failure = Assert.Throws<KafkaException>(() => Read(options, isMerged));

        Assert.StartsWith(
            $"partition 0 of {options.Topic} ends at offset 2, but ended at offset 3 when the read started",
            failure.Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Read_fails_when_the_brokers_send_nothing()
    {
        var end = new PartitionEndTracker(endOffset: 3, TimeSpan.FromSeconds(10));

        end.RecordIdle(TimeSpan.FromMinutes(2));
        var failure = Assert.Throws<KafkaException>(() => end.RecordIdle(TimeSpan.FromSeconds(1)));

        Assert.StartsWith("the brokers stopped sending records", failure.Message, StringComparison.Ordinal);
    }

    private async Task<BusOptions> CreateTopicWithTwoRecordsAsync()
    {
        var options = bus.NewTopicOptions();
        await MockBusFixture.ProduceAtAsync(options, [(0, SampleEvents.Noon), (0, SampleEvents.Noon)]);
        return options;
    }

    private static List<AuditLogRecord> Read(BusOptions options, bool isMerged)
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        var clients = new BusClientFactory(options, NullLogger.Instance);
        using var consumer = AuditLogReadThread.CreateConsumer(clients);
        var (starts, ends) = (
            new List<TopicPartitionOffset> { new(options.Topic, 0, 0) },
            new Dictionary<int, long> { [0] = 3 }
        );
        return
        [
            .. isMerged
                ? new MergingPartitionReader(clients, 2, timeout.Token).Read(consumer, starts, ends)
                : new SingleConsumerReader(options, timeout.Token).Read(consumer, starts, ends),
        ];
    }
}
