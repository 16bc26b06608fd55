using System.Diagnostics.Metrics;
using Confluent.Kafka;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Clients.Bus.Reading;
using GitOpsKafka.Tests.Support.Events;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Partitioner = Confluent.Kafka.Partitioner;

namespace GitOpsKafka.Tests.Unit.Clients.Bus;

/// <summary>Provides one in-process Kafka cluster for a test class. Each test uses its own topic.</summary>
public sealed class MockBusFixture : IDisposable
{
    private readonly MockBus _bus = MockBus.Start();
    private readonly ServiceProvider _services = new ServiceCollection().AddMetrics().BuildServiceProvider();
    private int _topicCount;

    public BusOptions NewTopicOptions(string spool = "unused") =>
        _bus.CreateOptions($"changes-{Interlocked.Increment(ref _topicCount)}", spool);

    public BusMetrics CreateMetrics() => new(_services.GetRequiredService<IMeterFactory>());

    public KafkaEventPublisher CreatePublisher(BusOptions options) =>
        new(
            options,
            new PublisherName("reconciler", "/reconciler/platform"),
            TimeProvider.System,
            CreateMetrics(),
            NullLoggerFactory.Instance
        );

    /// <summary>Starts a publisher and publishes the given number of events.</summary>
    /// <returns>The running publisher, after Kafka has acknowledged its events.</returns>
    public async Task<KafkaEventPublisher> PublishAsync(BusOptions options, int count, int keys)
    {
        var publisher = CreatePublisher(options);
        await publisher.StartAsync(CancellationToken.None);
        await publisher.PublishAsync(Batch("first", count, keys), CancellationToken.None);
        await publisher.FlushAsync(CancellationToken.None).WaitAsync(TimeSpan.FromSeconds(15));
        return publisher;
    }

    public EventPump CreatePump(
        BusOptions options,
        Func<ChangeDelivery, CancellationToken, Task> handler,
        WorkerAssignment? assignment = null,
        int? maxBufferedBytes = null,
        BusConnection? connection = null
    ) =>
        new(
            options,
            new PumpOptions
            {
                GroupId = options.Topic,
                RevokeTimeout = TimeSpan.FromSeconds(1),
                MaxBufferedBytes = maxBufferedBytes ?? new PumpOptions().MaxBufferedBytes,
            },
            handler,
            TimeProvider.System,
            CreateMetrics(),
            NullLogger<EventPump>.Instance,
            assignment,
            connection
        );

    /// <summary>
    /// Returns requested changes that cycle through the topics <c>orders-0</c>, <c>orders-1</c> and so on.
    /// </summary>
    public static List<PlatformEvent> Batch(string batch, int count, int keys) =>
        [
            .. Enumerable
                .Range(0, count)
                .Select(i => SampleEvents.Requested($"{batch}-{i}", SampleEvents.Topic($"orders-{i % keys}"))),
        ];

    public static async Task<List<AuditLogRecord>> ReadAllAsync(BusOptions options)
    {
        var records = new List<AuditLogRecord>();
        await foreach (
            var record in new AuditLogReader(options, NullLogger<AuditLogReader>.Instance).ReadAsync(
                new AuditLogStart.Beginning(),
                follow: false,
                CancellationToken.None
            )
        )
            records.Add(record);
        return records;
    }

    /// <summary>Produces raw records to the topic, as any other Kafka client would.</summary>
    public static async Task ProduceAsync(BusOptions options, params (string Key, byte[] Value)[] records)
    {
        using var producer = new ProducerBuilder<string, byte[]>(
            new ProducerConfig { BootstrapServers = options.BootstrapServers, Partitioner = Partitioner.Murmur2Random }
        ).Build();
        foreach (var (key, value) in records)
            await producer.ProduceAsync(options.Topic, new Message<string, byte[]> { Key = key, Value = value });
    }

    /// <summary>Produces empty records with the given partitions and timestamps.</summary>
    public static async Task ProduceAtAsync(
        BusOptions options,
        IEnumerable<(int Partition, DateTimeOffset Time)> records
    )
    {
        using var producer = new ProducerBuilder<string, byte[]>(
            new ProducerConfig { BootstrapServers = options.BootstrapServers }
        ).Build();
        await Task.WhenAll(
            records.Select(record =>
                producer.ProduceAsync(
                    new TopicPartition(options.Topic, record.Partition),
                    new Message<string, byte[]>
                    {
                        Key = "KafkaTopic/streaming/orders",
                        Value = [],
                        Timestamp = new Timestamp(record.Time),
                    }
                )
            )
        );
    }

    public void Dispose()
    {
        _bus.Dispose();
        _services.Dispose();
    }
}
