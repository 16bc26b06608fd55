namespace GitOpsKafka.Core.Events;

/// <summary>One record, read as a link of a hash chain.</summary>
internal sealed class ChainLink
{
    private readonly byte[]? _body;

    private ChainLink(AuditLogPosition position, string chain, ReadOnlyMemory<byte> bytes, byte[]? body) =>
        (Position, Chain, Bytes, _body) = (position, chain, bytes, body);

    public AuditLogPosition Position { get; }

    /// <summary>The chain value that the event declares.</summary>
    public string Chain { get; }

    public ReadOnlyMemory<byte> Bytes { get; }

    /// <summary>The position of an earlier record with the same bytes; null if there is none.</summary>
    public AuditLogPosition? Original { get; set; }

    /// <summary>Reads a record and reports its problems in the findings.</summary>
    /// <returns>Null if the record is not an event. A finding then gives the reason.</returns>
    public static ChainLink? Read(AuditLogRecord record, ImmutableArray<AuditLogFinding>.Builder findings)
    {
        try
        {
            using var document = EventCodec.Parse(record.Bytes);
            var attributes = EventAttributes.Read(document.RootElement);
            var position = new AuditLogPosition(
                record.Partition,
                record.Offset,
                attributes.Producer,
                attributes.Sequence
            );
            if (record.Key != attributes.PartitionKey || record.Key != attributes.Subject.ToString())
                findings.Add(new AuditLogFinding.KeyMismatch(position, record.Key, attributes.PartitionKey));
            if (attributes.Type == EventTypes.NameOf<PlatformEvent.TopicRecreated>())
                findings.Add(new AuditLogFinding.Recreated(position));
            return new ChainLink(
                position,
                attributes.Chain,
                record.Bytes,
                EventCodec.WithoutChain(document.RootElement, record.Bytes.Span)
            );
        }
        catch (Exception exception) when (EventCodec.IsMalformed(exception))
        {
            findings.Add(
                new AuditLogFinding.Malformed(
                    new AuditLogPosition(record.Partition, record.Offset, "", 0),
                    exception.Message
                )
            );
            return null;
        }
    }

    /// <summary>Whether the bytes are in the canonical form that producers write.</summary>
    public bool IsCanonical => _body is not null;

    /// <summary>
    /// Returns the chain value that this link should have after the given one, or null if the bytes are not canonical.
    /// </summary>
    public string? ChainAfter(string previous) => _body is null ? null : EventChain.Next(previous, _body);

    public bool Follows(string? previous) => previous is not null && ChainAfter(previous) == Chain;
}
