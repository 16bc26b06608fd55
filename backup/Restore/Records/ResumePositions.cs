using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Restore.Records;

/// <summary>
/// Finds how many records each partition already has. A write of an earlier process that is still in flight does no
/// harm: it has the same producer id and sequence numbers as its repetition, so the broker accepts only one of them.
/// </summary>
internal static class ResumePositions
{
    /// <summary>Sets <see cref="TargetPartition.Written"/> from the end offsets.</summary>
    /// <exception cref="BackupException">A partition has a record of another producer, or is unavailable.</exception>
    public static async Task FindAsync(
        ClusterClient client,
        List<TargetPartition> partitions,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var ends = await new TargetCluster(client, time).ListOffsetsAsync(
            partitions.Select(partition => partition.Live),
            OffsetKind.HighWatermark,
            cancellationToken
        );
        var tails = new Dictionary<PartitionRead, TargetPartition>();
        foreach (var partition in partitions)
        {
            var end = ends[partition.Id];
            var count = end - partition.BaseOffset;
            if (count > partition.Records)
                throw RestoreErrors.ForeignWrite(
                    partition.Id,
                    $"it has {count} records instead of {partition.Records}"
                );
            if (count <= 0)
                partition.Written = 0;
            else if (count != partition.Written)
                tails[new PartitionRead(partition.Live, end - 1, end)] = partition;
        }

        using var fetcher = new PartitionFetcher(client, time);
        await fetcher.ReadAsync(tails.Keys, (read, cursor) => CheckTail(tails[read], cursor), cancellationToken);
        foreach (var (read, partition) in tails)
        {
            if (!read.IsComplete)
                throw RestoreErrors.Temporary(
                    $"read the end of {partition.Id}: {read.Failure ?? "the log has changed"}"
                );
            if (partition.BaseOffset + partition.Written != read.End)
                throw RestoreErrors.ForeignWrite(
                    partition.Id,
                    $"offset {read.End - 1} does not have the restored record"
                );
        }
    }

    /// <summary>
    /// The sequence number of a restored record is its position in the backup. If that matches its offset, no other
    /// producer has written before it.
    /// </summary>
    private static ValueTask CheckTail(TargetPartition partition, RecordCursor cursor)
    {
        while (cursor.MoveNext())
        {
            var ordinal = cursor.Offset - partition.BaseOffset;
            var firstOrdinal = cursor.Batch.BaseOffset - partition.BaseOffset;
            var isOwn = cursor.Batch.ProducerId == partition.Producer.Id;
            if (isOwn && cursor.Batch.BaseSequence == ProducerIdentity.SequenceOf(firstOrdinal))
                partition.Written = ordinal + 1;
        }

        return ValueTask.CompletedTask;
    }
}
