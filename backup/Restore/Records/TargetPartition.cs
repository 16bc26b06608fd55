using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Restore.Records;

/// <summary>
/// A partition that is being restored, and what this process knows about it. Record number n of the partition belongs
/// at offset <see cref="BaseOffset"/> + n. Only <see cref="Written"/> may be read concurrently.
/// </summary>
internal sealed class TargetPartition
{
    private long _written;

    /// <summary>The partition and its last known leader.</summary>
    public required LivePartition Live { get; set; }

    public required ProducerIdentity Producer { get; init; }

    public required long BaseOffset { get; init; }

    /// <summary>The number of records to restore. It falls when damage is found.</summary>
    public required long Records { get; set; }

    /// <summary>The uncompressed size up to which records are merged into one batch.</summary>
    public required int BatchBytes { get; init; }

    /// <summary>The size above which a compressed batch of the source is split.</summary>
    public long MaxBatchBytes { get; init; } = long.MaxValue;

    public PartitionId Id => Live.Id;

    /// <summary>The number of records that are known to be in the partition.</summary>
    public long Written
    {
        get => Volatile.Read(ref _written);
        set => Volatile.Write(ref _written, value);
    }

    /// <summary>The digest of the backed-up records that this process has decoded.</summary>
    public ulong ExpectedDigest { get; private set; }

    /// <summary>The number of the first record in <see cref="ExpectedDigest"/>.</summary>
    public long DigestedFrom { get; private set; }

    /// <summary>The number after the last record in <see cref="ExpectedDigest"/>.</summary>
    public long DigestedTo { get; private set; }

    /// <summary>The number of records that have been read back.</summary>
    public long ReadRecords { get; set; }

    /// <summary>The digest of the records that have been read back.</summary>
    public ulong ReadDigest { get; set; }

    /// <summary>Returns whether a block is part of <see cref="ExpectedDigest"/>.</summary>
    public bool HasDigested(PlannedBlock block) => block.FirstOrdinal >= DigestedFrom && block.EndOrdinal <= DigestedTo;

    /// <summary>Extends <see cref="ExpectedDigest"/> by the next block, or restarts it at another block.</summary>
    public void AddDigest(PlannedBlock block, ulong digest)
    {
        if (HasDigested(block))
            return;
        if (block.FirstOrdinal != DigestedTo)
        {
            DigestedFrom = block.FirstOrdinal;
            ExpectedDigest = 0;
        }

        ExpectedDigest += digest;
        DigestedTo = block.EndOrdinal;
    }
}
