using System.Diagnostics;
using Confluent.Kafka;
using GitOpsKafka.Tests.Support.Backups;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Backs up a cluster that uses ZooKeeper, and one with many partitions.</summary>
[Trait("Category", "Soak")]
public sealed class CaptureSoakTests(ITestOutputHelper output) : IDisposable
{
    private readonly BackupFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [SkippableFact]
    public async Task Cluster_with_ZooKeeper_is_backed_up()
    {
        var skipReason = TestDependencies.Current.KafkaVersionSkipReason("3.9.2");
        Skip.If(skipReason is not null, skipReason);
        await using var brokers = await ZooKeeperBrokers.StartAsync(1);
        using var kafka = new SourceKafka(brokers.BootstrapServers);
        await kafka.CreateTopicAsync("shop.orders");
        await kafka.ProduceAsync("shop.orders", 0, "a");
        await kafka.CommitAsync("shop.billing", "shop.orders", 0, 1);
        using var backup = new SteppedBackup(kafka, _folder, SteppedBackup.Selecting("shop."));
        await backup.RunRoundAsync();
        await kafka.ProduceAsync("shop.orders", 0, "b");

        var checkpoint = await backup.RunRoundAsync();

        Assert.Equal((true, 1L), (checkpoint.IsComplete, checkpoint.Topics[0].Partitions[0].Generation));
        Assert.Equal(["a", "b"], await _folder.ReadValuesAsync(checkpoint, "shop.orders"));
        Assert.Equal(1, Assert.Single(Assert.Single(checkpoint.Groups).Offsets).Offset);
    }

    [SkippableFact]
    public async Task Memory_is_bounded_with_2000_partitions()
    {
        const int Partitions = 2000;
        const int Records = 400_000;
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        await using var broker = await KafkaBroker.StartNewAsync(default);
        using var kafka = new SourceKafka(broker.BootstrapServers);
        await kafka.CreateTopicAsync("wide.orders", Partitions, "segment.index.bytes=16384");
        using (var producer = kafka.CreateProducer(new ProducerConfig { LingerMs = 100 }))
        {
            var message = new Message<byte[]?, byte[]?> { Value = new byte[1024] };
            var random = new Random(1);
            for (var index = 0; index < Records; index++)
            {
                random.NextBytes(message.Value);
                producer.Produce(new TopicPartition("wide.orders", index / (Records / Partitions)), message);
                if (index % 50_000 == 0)
                    producer.Flush(SourceKafka.Timeout);
            }

            Assert.Equal(0, producer.Flush(SourceKafka.Timeout));
        }

        await using var pod = new BackupProcess();
        var job = BackupProcess.CreateJob(broker.BootstrapServers, _folder.Location);
        await pod.StartAsync(job with { Backup = SteppedBackup.Selecting("wide.") });
        for (var round = 0; round < 10; round++)
        {
            await pod.CheckpointAsync(TimeSpan.FromMinutes(3));
            using var current = Process.GetProcessById(pod.Process.Id);
            output.WriteLine(
                $"{current.PeakWorkingSet64 >> 20} MiB, {current.TotalProcessorTime.TotalSeconds} s of CPU"
            );
            Assert.InRange(current.PeakWorkingSet64, 1, 512L << 20);
        }

        Assert.Equal(Records, await pod.ReadMetricAsync("gitopskafka_backup_records_total"));
    }
}
