using GitOpsKafka.Adapters.Kafka.Records;
using GitOpsKafka.Backup.Format;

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
        var batches = new List<RecordBatch>();
        var ordinal = block.FirstOrdinal - block.Skipped - 1;
        digest = 0;
        foreach (var stored in records)
        {
            if (++ordinal < block.FirstOrdinal)
                continue;
            var record = ContentOf(stored);
            digest += RecordDigest.Of(ordinal, record);
            if (ordinal < from || (batches.Count > 0 && batches[^1].TryAppend(record)))
                continue;

            // A record has up to two bytes more in a batch than in a block, unless its timestamp is unusual.
            var remaining = block.EndOrdinal - ordinal;
            var bytes = (block.Entry.RawLength * remaining / block.Entry.RecordCount) + (2 * remaining);
            var expected = (int)Math.Min(RecordBatchHeader.Length + bytes, partition.BatchBytes);
            batches.Add(new RecordBatch(partition.Id, ordinal, partition.BatchBytes, expected));
            batches[^1].TryAppend(record);
        }

        foreach (var batch in batches)
            batch.Seal(partition.Producer);
        return batches;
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
