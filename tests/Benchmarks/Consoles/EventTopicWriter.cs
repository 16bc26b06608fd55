using System.Security.Cryptography;
using Confluent.Kafka;
using GitOpsKafka.Clients.AuditCheckpoints;

namespace GitOpsKafka.Benchmarks.Consoles;

/// <summary>Writes events as a reconciler, a worker and a webhook do, each with its own hash chain.</summary>
internal sealed class EventTopicWriter(string bootstrap) : IDisposable
{
    public const string Topic = "gitopskafka.changes";
    public const int Partitions = 12;

    private readonly Dictionary<string, ChainHead> _heads = new(StringComparer.Ordinal);
    private readonly SemaphoreSlim _capacity = new(50_000);
    private readonly IProducer<string, byte[]> _producer = new ProducerBuilder<string, byte[]>(
        new ProducerConfig
        {
            BootstrapServers = bootstrap,
            EnableIdempotence = true,
            CompressionType = CompressionType.Lz4,
            DeliveryReportFields = "none",
        }
    ).SetLogHandler((_, _) => { }).Build();

    private volatile Error? _failure;

    public int Records { get; private set; }

    /// <summary>The uncompressed size of the records.</summary>
    public long Bytes { get; private set; }

    /// <summary>Writes the events, and waits until Kafka has acknowledged them.</summary>
    /// <param name="time">The time of the first event.</param>
    public void Write(
        IEnumerable<PlatformEvent> events,
        DateTimeOffset time,
        TimeSpan interval,
        CancellationToken cancellationToken
    )
    {
        foreach (var data in events)
        {
            var process = ProcessOf(data);
            var head = _heads.GetValueOrDefault(process) ?? ChainHead.Start($"{process}-0");
            var link = EventChain.Seal(data, time, $"/{process}", head, null);
            _heads[process] = link.Head;
            var message = new Message<string, byte[]>
            {
                Key = data.About.ToString(),
                Value = link.Bytes.ToArray(),
                Timestamp = new Timestamp(time),
            };
            _capacity.Wait(cancellationToken);
            _producer.Produce(Topic, message, OnDelivered);
            Records++;
            Bytes += message.Value.Length;
            time += interval;
        }

        _producer.Flush(cancellationToken);
        if (_failure is not null)
            throw new KafkaException(_failure);
    }

    /// <summary>Returns a checkpoint with the current heads, signed with a new key.</summary>
    public SignedCheckpoint SignCheckpoint(DateTimeOffset now)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var checkpoint = new AuditCheckpoint(
            AuditCheckpoint.CurrentFormat,
            now,
            now,
            null,
            ImmutableSortedDictionary<int, long>.Empty,
            [.. _heads.Values.Select(head => new RecordedHead(head.Producer, head.Sequence, head.Chain, now))]
        );
        return SignedCheckpoint.Sign(checkpoint, key);
    }

    public void Dispose()
    {
        _producer.Dispose();
        _capacity.Dispose();
    }

    private static string ProcessOf(PlatformEvent data) =>
        data switch
        {
            PlatformEvent.AdmissionReviewed => "webhook",
            PlatformEvent.ChangeStarted
            or PlatformEvent.ChangeProgressed
            or PlatformEvent.ChangeApplied
            or PlatformEvent.ChangeFailed => "worker",
            _ => "reconciler",
        };

    private void OnDelivered(DeliveryReport<string, byte[]> delivery)
    {
        if (delivery.Error.IsError)
            _failure = delivery.Error;
        _capacity.Release();
    }
}
