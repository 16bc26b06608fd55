using Confluent.Kafka;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Lets Kafka's log cleaner change the batch by which a backup recognizes a log.</summary>
[Collection(SharedCaptureBrokers.Collection)]
public sealed class CaptureCleanerTests(SharedCaptureBrokers brokers)
{
    [SkippableTheory]
    [SoakData("cleaned.thinned", "anna:1", "clock:1")]
    [InlineData("cleaned.emptied", "clock:1", "clock:2")]
    [InlineData("cleaned.tombstone", "anna:1", "bert:")]
    public async Task Compaction_of_the_last_copied_batch_is_not_a_rollback(string topic, string first, string second)
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync(topic, 1, "cleanup.policy=compact", "segment.ms=1", "min.cleanable.dirty.ratio=0");
        using var folder = new BackupFolder();
        using var backup = new SteppedBackup(kafka, folder, SteppedBackup.Selecting(topic));
        using var batcher = kafka.CreateProducer(
            new ProducerConfig
            {
                EnableIdempotence = true,
                BatchNumMessages = 2,
                LingerMs = 200,
            }
        );
        await SourceKafka.ProduceAsync(batcher, topic, 0, first, second);
        Assert.NotNull((await backup.RunRoundAsync()).Topics[0].Partitions[0].LastBatch);
        using var producer = kafka.CreateProducer();
        await Eventually.TrueAsync(
            async () =>
            {
                await SourceKafka.ProduceAsync(producer, topic, 0, "clock:3");
                return kafka.Consume(topic).TrueForAll(record => record.Offset != 2);
            },
            "the compaction"
        );

        var checkpoint = await backup.RunRoundAsync();

        Assert.Equal((true, 1L), (checkpoint.IsComplete, checkpoint.Topics[0].Partitions[0].Generation));
    }
}
