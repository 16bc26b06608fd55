using System.Diagnostics;
using Confluent.Kafka;
using Confluent.Kafka.Admin;

namespace GitOpsKafka.Benchmarks.Backups;

/// <summary>The floors of the backup benchmark: Confluent's producer and consumer, which do nothing else.</summary>
internal sealed class PlainClients(string bootstrap, CompressionType codec = CompressionType.None) : IDisposable
{
    public const int RecordBytes = 1024;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);

    /// <summary>16 MiB of values, so that no value repeats within the window of a compressor.</summary>
    private static readonly byte[][] Values = [.. Enumerable.Range(0, 16_384).Select(CreateValue)];

    private readonly IAdminClient _admin = new AdminClientBuilder(
        new AdminClientConfig { BootstrapServers = bootstrap }
    ).Build();

    public async Task CreateTopicAsync(string topic, int partitions)
    {
        var options = new CreateTopicsOptions { RequestTimeout = Timeout, OperationTimeout = Timeout };
        await _admin.CreateTopicsAsync([new TopicSpecification { Name = topic, NumPartitions = partitions }], options);

        // The broker creates the logs after it responds. A first record in each partition waits for that.
        Produce(topic, partitions, partitions);
    }

    public Task DeleteTopicAsync(string topic) => _admin.DeleteTopicsAsync([topic]);

    /// <summary>Writes records with an idempotent producer, to each partition in turn.</summary>
    /// <returns>The time until the broker acknowledged the last record.</returns>
    public TimeSpan Produce(string topic, int partitions, int records)
    {
        var started = Stopwatch.GetTimestamp();
        var config = new ProducerConfig
        {
            BootstrapServers = bootstrap,
            EnableIdempotence = true,
            CompressionType = codec,
            DeliveryReportFields = "none",
            QueueBufferingMaxKbytes = 64 * 1024,
        };
        using var producer = new ProducerBuilder<Null, byte[]>(config).SetLogHandler((_, _) => { }).Build();
        using var capacity = new SemaphoreSlim(50_000);
        Error? failure = null;
        for (var index = 0; index < records; index++)
        {
            capacity.Wait();
            var message = new Message<Null, byte[]> { Value = Values[index / partitions % Values.Length] };
            producer.Produce(new TopicPartition(topic, index % partitions), message, OnDelivered);
        }

        producer.Flush();
        return failure is null ? Stopwatch.GetElapsedTime(started) : throw new KafkaException(failure);

        void OnDelivered(DeliveryReport<Null, byte[]> delivery)
        {
            if (delivery.Error.IsError)
                failure = delivery.Error;
            capacity.Release();
        }
    }

    /// <summary>Reads committed records and discards them.</summary>
    /// <returns>The time until the last record was read.</returns>
    public TimeSpan Discard(string topic, int partitions, int records)
    {
        var started = Stopwatch.GetTimestamp();
        var config = new ConsumerConfig
        {
            BootstrapServers = bootstrap,
            GroupId = "floor",
            EnableAutoCommit = false,
            // By default, the consumer idles for a second whenever its queue is full.
            FetchQueueBackoffMs = 10,
        };
        using var consumer = new ConsumerBuilder<byte[], byte[]>(config).Build();
        consumer.Assign(
            Enumerable.Range(0, partitions).Select(index => new TopicPartitionOffset(topic, index, Offset.Beginning))
        );
        for (var index = 0; index < records; index++)
            _ = consumer.Consume(Timeout) ?? throw new TimeoutException($"Topic {topic} ended after {index} records.");
        return Stopwatch.GetElapsedTime(started);
    }

    public void Dispose() => _admin.Dispose();

    /// <summary>Creates an order in JSON, with random product IDs, quantities and prices.</summary>
    private static byte[] CreateValue(int seed)
    {
        var random = new Random(seed);
        var json = new StringBuilder($$"""{"order":{{random.NextInt64()}},"items":[""");
        while (json.Length < RecordBytes)
        {
            json.Append(
                $$"""{"product":"{{random.NextInt64():x16}}","quantity":{{random.Next(9)}},"cents":{{random.Next(99_999)}}},"""
            );
        }

        return Encoding.ASCII.GetBytes(json.ToString(0, RecordBytes));
    }
}
