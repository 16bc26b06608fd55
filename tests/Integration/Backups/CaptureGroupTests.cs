using Confluent.Kafka;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Backup.Kafka;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Backs up an application that consumes and produces while other producers have transactions open.</summary>
[Collection(SharedCaptureBrokers.Collection)]
public sealed class CaptureGroupTests(SharedCaptureBrokers brokers)
{
    private const string Group = "pipe.app";
    private const string Input = "pipe.input";
    private const string Output = "pipe.output";

    [SkippableFact]
    public async Task Input_counts_as_consumed_only_when_its_output_is_in_the_backup()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync(Input);
        await kafka.CreateTopicAsync(Output);
        await kafka.ProduceAsync(Input, 0, "a", "b", "c");
        await kafka.CommitAsync(Group, Input, 0, 0);
        using var folder = new BackupFolder();
        using var consumer = kafka.CreateConsumer(new ConsumerConfig { GroupId = Group });
        using var application = kafka.CreateTransactionalProducer(Group);
        using var first = kafka.CreateTransactionalProducer("pipe.first");
        using var second = kafka.CreateTransactionalProducer("pipe.second");

        await BeginAsync(first, "open");
        await ProcessAsync("A", nextInput: 1);
        await AssertRoundAsync(offset: 0, outputs: []);

        // The transactions overlap, and the application purges its input as Kafka Streams does.
        await BeginAsync(second, "open");
        await ProcessAsync("B", nextInput: 2);
        await kafka.Admin.DeleteRecordsAsync([new TopicPartitionOffset(Input, 0, 2)]);
        await AbortAsync(first, lastStable: 3);
        var held = await AssertRoundAsync(offset: 1, outputs: ["A"]);

        await AbortAsync(second, lastStable: 8);
        var current = await AssertRoundAsync(offset: 2, outputs: ["A", "B"]);
        Assert.Equal(2, current.Topics[0].Partitions[0].LogStartOffset);

        var restore = await BackupCli.RunAsync(
            "restore",
            $"--from={folder.Location.Path}",
            $"--bootstrap-servers={kafka.Connection.Bootstrap}",
            $"--at-checkpoint={held.Sequence}",
            "--rename=*=copy.*",
            "--no-fence"
        );

        restore.EnsureSuccess();
        Assert.Equal([(0, "A")], kafka.Consume($"copy.{Output}"));
        Assert.Equal([(0, "b"), (1, "c")], kafka.Consume($"copy.{Input}"));
        Assert.Equal(0, consumer.Committed([new($"copy.{Input}", 0)], SourceKafka.Timeout)[0].Offset.Value);

        async Task ProcessAsync(string output, long nextInput)
        {
            await BeginAsync(application, output);
            var end = await kafka.GetOffsetAsync(Output, OffsetKind.HighWatermark);
            var offset = new TopicPartitionOffset(Input, 0, nextInput);
            application.SendOffsetsToTransaction([offset], consumer.ConsumerGroupMetadata, SourceKafka.Timeout);
            application.CommitTransaction(SourceKafka.Timeout);
            await Eventually.TrueAsync(
                async () =>
                    await kafka.GetOffsetAsync(Output, OffsetKind.HighWatermark) > end
                    && consumer.Committed([offset.TopicPartition], SourceKafka.Timeout)[0].Offset == nextInput,
                "the commit markers"
            );
        }

        Task AbortAsync(IProducer<byte[]?, byte[]?> producer, long lastStable)
        {
            producer.AbortTransaction(SourceKafka.Timeout);
            return Eventually.TrueAsync(
                async () => await kafka.GetOffsetAsync(Output, OffsetKind.LastStable) == lastStable,
                "the abort marker"
            );
        }

        // Each round is that of a restarted backup.
        async Task<Checkpoint> AssertRoundAsync(long offset, string[] outputs)
        {
            using var backup = new SteppedBackup(kafka, folder, SteppedBackup.Selecting("pipe."));
            var checkpoint = await backup.RunRoundAsync();
            Assert.True(checkpoint.IsComplete);
            Assert.Equal(outputs, await folder.ReadValuesAsync(checkpoint, Output));
            Assert.Equal(offset, Assert.Single(Assert.Single(checkpoint.Groups).Offsets).Offset);
            return checkpoint;
        }
    }

    private static Task BeginAsync(IProducer<byte[]?, byte[]?> producer, string value)
    {
        producer.BeginTransaction();
        return SourceKafka.ProduceAsync(producer, Output, 0, value);
    }
}
