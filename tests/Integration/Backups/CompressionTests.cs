using Confluent.Kafka;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Compares restored topics with their sources through librdkafka and the broker's log files.</summary>
[Collection(SharedCaptureBrokers.Collection)]
public sealed class CompressionTests(SharedCaptureBrokers brokers)
{
    private static readonly CompressionType[] Codecs =
    [
        CompressionType.Gzip,
        CompressionType.Snappy,
        CompressionType.Lz4,
        CompressionType.Zstd,
    ];

    private readonly long _now = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds();

    [SkippableFact]
    public async Task Restored_topic_has_the_same_records_and_needs_no_more_space()
    {
        var broker = await brokers.GetAsync();
        var kafka = broker.Kafka;
        string[] topics = ["codec.large", "codec.small", "codec.stamped", "codec.trimmed", "codec.mixed"];
        await Task.WhenAll(
            topics.Select(topic =>
                kafka.CreateTopicAsync(
                    topic,
                    Codecs.Length,
                    $"message.timestamp.type={(topic == "codec.stamped" ? "LogAppendTime" : "CreateTime")}"
                )
            )
        );
        await Task.WhenAll(
            Enumerable.Range(0, Codecs.Length).Select(partition => Task.Run(() => Produce(kafka, partition)))
        );
        await kafka.Admin.DeleteRecordsAsync([new("codec.trimmed", 0, 150), new("codec.trimmed", 1, 150)]);
        using var folder = new BackupFolder();
        using var backup = new SteppedBackup(kafka, folder, SteppedBackup.Selecting("codec."));
        await backup.RunRoundAsync();
        await kafka.Admin.DeleteRecordsAsync([new("codec.trimmed", 2, 150), new("codec.trimmed", 3, 150)]);
        await backup.RunRoundAsync();

        await RestoreAsync(kafka, folder);

        Assert.Equal(Read(kafka, topics), Read(kafka, [.. topics.Select(topic => $"copy.{topic}")]));
        for (var partition = 0; partition < Codecs.Length; partition++)
        {
            foreach (var topic in topics)
                Assert.InRange(
                    ReadLog(broker, $"copy.{topic}-{partition}").Length,
                    1,
                    ReadLog(broker, $"{topic}-{partition}").Length * 1.2
                );
            // The batches differ only in their headers, so the logs end with the same compressed bytes.
            var source = ReadLog(broker, $"codec.large-{partition}");
            var copy = ReadLog(broker, $"copy.codec.large-{partition}");
            Assert.Equal(source.Length, copy.Length);
            Assert.Equal(source[^500..], copy[^500..]);
        }
    }

    [SkippableTheory]
    [InlineData(CompressionType.Lz4, 12, 1000)]
    [InlineData(CompressionType.Zstd, -1, 15_000)]
    public async Task Rebuilt_batch_matches_the_level_and_the_size_of_its_producer(
        CompressionType codec,
        int level,
        int records
    )
    {
        var broker = await brokers.GetAsync();
        var kafka = broker.Kafka;
        var topic = $"rebuilt.{codec}";
        await kafka.CreateTopicAsync(topic, 1, "message.timestamp.type=LogAppendTime", "max.message.bytes=9000000");
        var random = new Random(1);
        var phrases = Enumerable.Range(0, 100).Select(_ => random.GetString("ab", 200)).ToArray();
        var config = new ProducerConfig
        {
            CompressionType = codec,
            CompressionLevel = level,
            LingerMs = 60_000,
            BatchNumMessages = records,
            BatchSize = 20_000_000,
            MessageMaxBytes = 20_000_000,
        };
        using (var producer = kafka.CreateProducer(config))
            await SourceKafka.ProduceAsync(
                producer,
                topic,
                0,
                Enumerable.Range(0, records).Select(_ => string.Concat(random.GetItems(phrases, 2)))
            );
        using var folder = new BackupFolder();
        using var backup = new SteppedBackup(kafka, folder, SteppedBackup.Selecting(topic));
        await backup.RunRoundAsync();

        await RestoreAsync(kafka, folder);

        Assert.Equal(kafka.Consume(topic), kafka.Consume($"copy.{topic}"));
        Assert.InRange(ReadLog(broker, $"copy.{topic}-0").Length, 1, ReadLog(broker, $"{topic}-0").Length * 1.05);
    }

    private static byte[] ReadLog(CaptureBroker broker, string partition) =>
        [.. Directory.GetFiles(Path.Combine(broker.DataFolder, partition), "*.log").SelectMany(File.ReadAllBytes)];

    private static async Task RestoreAsync(SourceKafka kafka, BackupFolder folder)
    {
        var restore = await BackupCli.RunAsync(
            "restore",
            $"--from={folder.Location.Path}",
            $"--bootstrap-servers={kafka.Connection.Bootstrap}",
            "--rename=*=copy.*",
            "--no-fence"
        );
        restore.EnsureSuccess();
    }

    /// <summary>Returns one line for each record, in the order of the topics and their partitions.</summary>
    private static List<string> Read(SourceKafka kafka, string[] topics)
    {
        using var consumer = kafka.CreateConsumer(
            new ConsumerConfig
            {
                GroupId = "reader",
                EnableAutoCommit = false,
                EnablePartitionEof = true,
                CheckCrcs = true,
                FetchWaitMaxMs = 10,
            }
        );
        var partitions = topics
            .SelectMany(topic => Codecs.Select((_, index) => new TopicPartition(topic, index)))
            .ToList();
        var lines = partitions.ToDictionary(partition => partition, _ => new List<string>());
        consumer.Assign(partitions.Select(partition => new TopicPartitionOffset(partition, Offset.Beginning)));
        var unfinished = partitions.ToHashSet();
        while (unfinished.Count > 0)
        {
            var result = consumer.Consume(SourceKafka.Timeout) ?? throw new TimeoutException();
            if (result.IsPartitionEOF)
                unfinished.Remove(result.TopicPartition);
            else
                lines[result.TopicPartition]
                    .Add(
                        $"{result.Partition} {result.Message.Timestamp.UnixTimestampMs} "
                            + Encoding.UTF8.GetString(result.Message.Value!)
                    );
        }

        return [.. partitions.SelectMany(partition => lines[partition])];
    }

    /// <summary>Writes one partition of each topic with the codec of that number.</summary>
    private void Produce(SourceKafka kafka, int partition)
    {
        using var producer = kafka.CreateProducer(
            new ProducerConfig { CompressionType = Codecs[partition], LingerMs = 60_000 }
        );
        // Without the metadata of a topic, a flush can split its first batch, and a restore merges small batches.
        using var admin = new DependentAdminClientBuilder(producer.Handle).Build();
        admin.GetMetadata("codec.large", SourceKafka.Timeout);
        WriteBatches("codec.small", partition, batches: 20, records: 5);
        WriteBatches("codec.large", partition, batches: 3, records: 500);
        WriteBatches("codec.stamped", partition, batches: 3, records: 300);
        WriteBatches("codec.trimmed", partition, batches: 3, records: 100);
        for (var other = 0; other < Codecs.Length; other++)
            WriteBatches("codec.mixed", other, batches: 3, records: 5);

        void WriteBatches(string topic, int number, int batches, int records)
        {
            for (var index = 1; index <= batches * records; index++)
            {
                var message = new Message<byte[]?, byte[]?>
                {
                    Value = Encoding.UTF8.GetBytes($"order {index} ".PadRight(1000, 'x')),
                    Timestamp = new Timestamp(_now - (index % 7), TimestampType.CreateTime),
                };
                producer.Produce(new TopicPartition(topic, number), message);
                if (index % records == 0)
                    Assert.Equal(0, producer.Flush(SourceKafka.Timeout));
            }
        }
    }
}
