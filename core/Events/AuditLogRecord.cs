namespace GitOpsKafka.Core.Events;

/// <summary>One raw record of the event topic. Immutable.</summary>
/// <param name="Key">The record key; empty if the record has none.</param>
/// <param name="Bytes">The value, exactly as it was read; empty for a tombstone.</param>
/// <param name="Timestamp">The timestamp of the record, not the time of the event.</param>
public sealed record AuditLogRecord(
    int Partition,
    long Offset,
    string Key,
    ReadOnlyMemory<byte> Bytes,
    DateTimeOffset Timestamp
);
