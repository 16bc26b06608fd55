using Confluent.Kafka;
using GitOpsKafka.Cluster.Bus;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Tests.Unit.Platform.Events;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Cluster.Bus;

/// <summary>A partition that had three records when the reading began, and whose leader now tells of two.</summary>
public sealed class PartitionEndTests(MockBusFixture bus) : IClassFixture<MockBusFixture>
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Record_that_a_new_leader_tells_late_is_waited_for(bool isMerged)
    {
        var options = await TopicOfTwoAsync();
        options.RequestTimeout = TimeSpan.FromMinutes(1);
        var reading = Task.Run(() => Read(options, isMerged));

        await Task.WhenAny(reading, Task.Delay(TimeSpan.FromSeconds(1)));
        await MockBusFixture.ProduceAtAsync(options, [(0, SampleEvents.Noon), (0, SampleEvents.Noon)]);

        Assert.Equal([0, 1, 2], (await reading).Select(record => record.Offset));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Record_that_does_not_come_fails_the_reading(bool isMerged)
    {
        var options = await TopicOfTwoAsync();
        options.RequestTimeout = TimeSpan.FromMilliseconds(300);

        var failure = Assert.Throws<KafkaException>(() => Read(options, isMerged));

        Assert.StartsWith($"partition 0 of {options.Topic} ends at offset 2, but reached 3 when the reading began", failure.Message, StringComparison.Ordinal);
    }

    private async Task<BusOptions> TopicOfTwoAsync()
    {
        var options = bus.Topic();
        await MockBusFixture.ProduceAtAsync(options, [(0, SampleEvents.Noon), (0, SampleEvents.Noon)]);
        return options;
    }

    private static List<TrailRecord> Read(BusOptions options, bool isMerged)
    {
        using var stop = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        var clients = new BusClients(options, NullLogger.Instance);
        using var consumer = TrailReadThread.Build(clients);
        var (starts, ends) = (new List<TopicPartitionOffset> { new(options.Topic, 0, 0) }, new Dictionary<int, long> { [0] = 3 });
        return [.. isMerged ? new MergedReading(clients, 2, stop.Token).Read(consumer, starts, ends) : new PlainReading(options, stop.Token).Read(consumer, starts, ends)];
    }
}
