using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Format.Blocks;

/// <summary>A compressed batch in a <see cref="DecodedBlock"/>. It is valid until that block is disposed.</summary>
/// <param name="bytes">The batch with its header, as Kafka stored it.</param>
/// <param name="isWhole">Whether the backup has a record for each offset of the batch.</param>
internal sealed class StoredBatch(
    RecordBatchHeader header,
    ArraySegment<byte> bytes,
    int uncompressedLength,
    bool isWhole
)
{
    public RecordBatchHeader Header => header;

    public ReadOnlySpan<byte> Bytes => bytes;

    /// <summary>The size of the records without compression.</summary>
    public int UncompressedLength => uncompressedLength;

    /// <summary>
    /// Whether a producer can write the compressed records again. Kafka requires consecutive offsets, and the records
    /// of a batch with <c>LogAppendTime</c> contain other timestamps than consumers receive.
    /// </summary>
    public bool IsReusable => isWhole && !header.IsLogAppendTime;
}
