using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Reading;

namespace GitOpsKafka.Clients.AuditCheckpoints;

/// <summary>Reads the records that Kafka has committed to the event topic.</summary>
internal interface IEventTopicTail
{
    /// <returns>The offset of the next record in each partition; empty if the topic does not exist yet.</returns>
    Task<ImmutableDictionary<int, long>> GetEndOffsetsAsync(CancellationToken cancellationToken);

    /// <summary>Reads from the offsets to the current end.</summary>
    /// <param name="backlog">The expected number of records.</param>
    IAsyncEnumerable<AuditLogRecord> ReadAsync(
        ImmutableDictionary<int, long> offsets,
        long backlog,
        CancellationToken cancellationToken
    );
}

/// <summary>Reads the event topic with the credentials of this process. Thread-safe.</summary>
/// <param name="connection">The connection to the managed event cluster; null for an external Kafka.</param>
internal sealed class EventTopicTail(BusOptions options, BusConnection? connection, ILogger<AuditLogReader> logger)
    : IEventTopicTail
{
    /// <summary>A longer backlog is merged by time, because its unlinked events would use too much memory.</summary>
    private const int MaxUnmergedRecords = 2000;

    private const int MaxConsumers = 4;

    private readonly AuditLogReader _reader = new(
        new BusClientFactory(options, logger, () => connection?.Current?.Endpoint),
        logger
    );

    public async Task<ImmutableDictionary<int, long>> GetEndOffsetsAsync(CancellationToken cancellationToken) =>
        connection is { Current: null }
            ? ImmutableDictionary<int, long>.Empty
            : await _reader.GetEndOffsetsAsync(cancellationToken);

    public IAsyncEnumerable<AuditLogRecord> ReadAsync(
        ImmutableDictionary<int, long> offsets,
        long backlog,
        CancellationToken cancellationToken
    ) =>
        backlog > MaxUnmergedRecords
            ? _reader.ReadMergedAsync(new AuditLogStart.At(offsets), MaxConsumers, cancellationToken)
            : _reader.ReadAsync(new AuditLogStart.At(offsets), follow: false, cancellationToken);
}
