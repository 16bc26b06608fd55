using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Restore.Records;

/// <summary>Converts the records of a block to record batches and to their digest. Pure.</summary>
internal static class BlockEncoder
{
    /// <summary>Encodes the records of a block from one on. The caller disposes the batches.</summary>
    /// <param name="from">The number of records of the partition that are already written.</param>
    /// <param name="digest">The digest of all restored records of the block, including those before the first.</param>
    public static List<RecordBatch> Encode(
        PlannedBlock block,
        DecodedBlock records,
        TargetPartition partition,
        long from,
        out ulong digest
    )
    {
        using var batches = new BatchAssembler(partition, block);
        var ordinal = block.FirstOrdinal - block.Skipped - 1;
        digest = 0;
        foreach (var stored in records)
        {
            if (++ordinal < block.FirstOrdinal)
                continue;
            digest += RecordDigest.Of(ordinal, ContentOf(stored));
            if (ordinal >= from)
                batches.Add(ordinal, stored);
        }

        return batches.Finish();
    }

    /// <summary>Returns the digest of the restored records of a block.</summary>
    public static ulong Digest(PlannedBlock block, DecodedBlock records, TargetPartition partition)
    {
        Encode(block, records, partition, from: block.EndOrdinal, out var digest);
        return digest;
    }

    public static RecordContent ContentOf(StoredRecord record) =>
        new()
        {
            Timestamp = record.Timestamp,
            IsKeyNull = record.IsKeyNull,
            Key = record.Key,
            IsValueNull = record.IsValueNull,
            Value = record.Value,
            Headers = record.Headers,
        };
}
