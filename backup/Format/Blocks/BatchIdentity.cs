using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Format.Blocks;

/// <summary>The header fields by which a backup recognizes a record batch in Kafka. Immutable.</summary>
/// <param name="Offset">The base offset.</param>
/// <param name="Length">The size of the batch in bytes.</param>
/// <param name="Timestamp">The highest timestamp.</param>
internal sealed record BatchIdentity(long Offset, int Length, int Records, long Timestamp, uint Checksum)
{
    /// <summary>The attribute that the log cleaner sets when it first sees a tombstone or a marker (KIP-534).</summary>
    private const int DeleteHorizonFlag = 0x40;

    public static BatchIdentity Of(RecordBatchHeader batch) =>
        new(batch.BaseOffset, batch.TotalLength, batch.RecordCount, batch.MaxTimestamp, batch.Checksum);

    /// <summary>Returns whether a batch is this one, or what compaction can have left of it.</summary>
    public bool Matches(RecordBatchHeader batch)
    {
        if (batch.BaseOffset != Offset)
            return false;
        var isRewritten = batch.IsCompacted || (batch.Attributes & DeleteHorizonFlag) != 0;
        return batch.Checksum == Checksum
            || (isRewritten && batch.RecordCount <= Records && batch.MaxTimestamp <= Timestamp);
    }
}
