using System.Runtime.CompilerServices;
using Confluent.Kafka;
using GitOpsKafka.Clients.PortForwarding;

namespace GitOpsKafka.Clients.Bus.Reading;

/// <summary>
/// Reads the audit log from the event topic. It joins no consumer group, so it commits nothing and does not affect
/// other consumers. Thread-safe.
/// </summary>
public sealed class AuditLogReader(BusOptions options, ILogger<AuditLogReader> logger)
{
    private readonly BusClientFactory _clients = new(options, logger);

    internal AuditLogReader(BusClientFactory clients, ILogger<AuditLogReader> logger)
        : this(clients.Options, logger) => _clients = clients;

    /// <summary>Creates a reader that reaches the brokers through the API server, unless the forwarder is null.</summary>
    public static AuditLogReader Create(BusOptions options, PortForwarder? forwarder, ILogger<AuditLogReader> logger)
    {
        options.Forwarder = forwarder;
        return new AuditLogReader(options, logger);
    }

    /// <summary>Opens a client for a caller that queries the offsets repeatedly.</summary>
    public EventTopicOffsets OpenOffsets() => new(_clients);

    /// <summary>
    /// Returns the records, in offset order within each partition, up to the end offsets at the start of the call. With
    /// <paramref name="follow"/>, it waits for the topic to exist and then returns new records until it is canceled. It
    /// follows only the partitions that existed at the start.
    /// </summary>
    /// <exception cref="KafkaException">
    /// The topic cannot be read, so the records returned so far are incomplete.
    /// </exception>
    public IAsyncEnumerable<AuditLogRecord> ReadAsync(
        AuditLogStart start,
        bool follow,
        CancellationToken cancellationToken
    ) => ReadAsync(start, follow, 1, cancellationToken);

    /// <summary>
    /// Returns the records up to the end offsets, with the partitions merged by time. This is for callers that follow
    /// chains across partitions and cannot hold all events in memory.
    /// </summary>
    /// <param name="maxConsumers">
    /// The maximum number of open consumers, at least two. One per partition is fastest.
    /// </param>
    /// <exception cref="KafkaException">
    /// The topic cannot be read, so the records returned so far are incomplete.
    /// </exception>
    public IAsyncEnumerable<AuditLogRecord> ReadMergedAsync(
        AuditLogStart start,
        int maxConsumers,
        CancellationToken cancellationToken
    ) => ReadAsync(start, false, maxConsumers, cancellationToken);

    /// <summary>Returns the offset of the next record for each partition; empty if the topic does not exist.</summary>
    public async Task<ImmutableDictionary<int, long>> GetEndOffsetsAsync(CancellationToken cancellationToken)
    {
        using var offsets = OpenOffsets();
        var ranges = await offsets.QueryAsync(cancellationToken);
        return ranges.ToImmutableDictionary(range => range.Key, range => range.Value.End);
    }

    private async IAsyncEnumerable<AuditLogRecord> ReadAsync(
        AuditLogStart start,
        bool follow,
        int maxConsumers,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        using var thread = new AuditLogReadThread(_clients, follow, maxConsumers, cancellation.Token);
        thread.Start(start);
        try
        {
            await foreach (var record in thread.ReadAllAsync().WithCancellation(cancellationToken))
                yield return record;
        }
        finally
        {
            await cancellation.CancelAsync();
            await thread.Completion;
        }
    }
}
