using Confluent.Kafka;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Reading;
using GitOpsKafka.Queries.Audit;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>Reads the whole event topic, as an auditor does.</summary>
internal sealed class TestAuditLog(string bootstrapServers, string topic = "gitopskafka.changes")
{
    private readonly AuditLogReader _reader = new(
        new BusOptions
        {
            BootstrapServers = bootstrapServers,
            Topic = topic,
            SpoolDirectory = "unused",
        },
        NullLogger<AuditLogReader>.Instance
    );

    public async Task<List<AuditLogRecord>> ReadRecordsAsync(CancellationToken cancellationToken = default)
    {
        var records = new List<AuditLogRecord>();
        await foreach (var record in _reader.ReadAsync(new AuditLogStart.Beginning(), follow: false, cancellationToken))
            records.Add(record);
        return records;
    }

    /// <summary>
    /// Reads the records as <c>audit verify</c> does. While a process publishes, <see cref="ReadRecordsAsync"/> can
    /// return an event without its predecessor from another partition, which verification would report as a gap.
    /// </summary>
    public async Task<List<AuditLogRecord>> ReadSnapshotAsync()
    {
        var target = new EventTopicTarget(bootstrapServers, topic, new Dictionary<string, string>());
        return await new KafkaAuditLogSource(_reader, target).ReadSnapshotAsync(default).ToListAsync();
    }

    public async Task<List<EventEnvelope>> ReadEventsAsync(CancellationToken cancellationToken = default) =>
        [
            .. (await ReadRecordsAsync(cancellationToken))
                .Select(record => EventCodec.Decode(record.Bytes))
                .OfType<DecodedEvent.Known>()
                .Select(known => known.Envelope),
        ];

    public async Task<AuditLogProjection> ReadProjectionAsync(CancellationToken cancellationToken = default) =>
        AuditLogProjection.Of(await ReadEventsAsync(cancellationToken));
}
