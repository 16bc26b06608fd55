using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Restore.Losses;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Restore.Records;

/// <summary>
/// Writes the records of topics to their targets, and reads them back. Both steps continue where a failed attempt
/// ended. Not thread-safe.
/// </summary>
/// <param name="onProgress">Called after records were written or read, on any thread.</param>
internal sealed class RecordTransfer(
    BackupReader reader,
    ClusterClient client,
    TargetPartitions partitions,
    TimeProvider time,
    Action onProgress
)
{
    /// <summary>One lane decompresses records while the other waits for its broker.</summary>
    private const int ReadLanes = 2;

    /// <summary>Limits the bytes that are written, and those that are read back. Null for no limit.</summary>
    public ByteRateLimiter? Limiter { get; init; }

    /// <summary>Writes the records that the partitions do not have yet.</summary>
    /// <exception cref="BackupException">Another client wrote to a partition, or the store or Kafka failed.</exception>
    public Task WriteAsync(IReadOnlyList<PlannedTopic> topics, CancellationToken cancellationToken) =>
        WriteAsync(topics, loss => throw LossErrors.Unreadable([loss.Range]), cancellationToken);

    /// <summary>
    /// Writes each partition up to its first loss that is not planned. The rest of that partition is only checked, so
    /// that one pass finds all damage.
    /// </summary>
    public async Task WriteAsync(
        IReadOnlyList<PlannedTopic> topics,
        Action<PlannedLoss> onLoss,
        CancellationToken cancellationToken
    )
    {
        var targets = partitions.Of(topics);
        await ResumePositions.FindAsync(client, targets, time, cancellationToken);
        var positions = targets.ToDictionary(partition => partition, partition => partition.Written);
        if (targets.TrueForAll(partition => partition.Written == partition.Records))
            return;

        var halted = new HashSet<(string Topic, int Partition)>();
        var blocks = PlannedBlock
            .ListAsync(reader, topics, Halt, cancellationToken)
            .Where(block => block.EndOrdinal > positions[partitions.Of(block)]);
        await using var sender = new BatchSender(client, time, onProgress, cancellationToken);
        await foreach (var (block, records) in PlannedBlock.ReadAsync(reader, blocks, Halt, cancellationToken))
        {
            if (halted.Contains((block.Topic.Name, block.Partition)))
            {
                records.Dispose();
                onProgress();
                continue;
            }

            var partition = partitions.Of(block);
            var batches = BlockEncoder.Encode(block, records, partition, positions[partition], out var digest);
            records.Dispose();
            partition.AddDigest(block, digest);
            foreach (var batch in batches)
            {
                var bytes = batch.Bytes.Length;
                await sender.EnqueueAsync(partition, batch);
                if (Limiter is not null)
                    await Limiter.WaitAsync(bytes, cancellationToken);
            }
        }

        await sender.CompleteAsync();

        void Halt(PlannedLoss loss)
        {
            halted.Add((loss.Range.Topic, loss.Range.Partition));
            onLoss(loss);
        }
    }

    /// <summary>Reads every partition back, and compares its count and its digest with the backup.</summary>
    /// <exception cref="BackupException">A partition differs, or the store or Kafka failed.</exception>
    public async Task VerifyAsync(IReadOnlyList<PlannedTopic> topics, CancellationToken cancellationToken)
    {
        var targets = partitions.Of(topics);
        var lanes = targets.Index().GroupBy(entry => entry.Index % ReadLanes, entry => entry.Item);
        var options = new ParallelOptions { MaxDegreeOfParallelism = ReadLanes, CancellationToken = cancellationToken };
        await Parallel.ForEachAsync(lanes, options, ReadBackAsync);
        var remaining = await DigestRemainingBlocksAsync(topics, targets, cancellationToken);
        foreach (var partition in targets)
        {
            if (partition.ReadRecords != partition.Records)
                throw Mismatch(partition, $"it has {partition.ReadRecords} records instead of {partition.Records}");
            if (partition.ReadDigest != partition.ExpectedDigest + remaining.GetValueOrDefault(partition))
                throw Mismatch(partition, "its records differ");
        }

        // This detects a record of another producer after the last restored one.
        await ResumePositions.FindAsync(client, targets, time, cancellationToken);
        if (targets.Find(partition => partition.Written != partition.Records) is { } truncated)
            throw RestoreErrors.Temporary($"the log of {truncated.Id} was truncated");
    }

    private static BackupException Mismatch(TargetPartition partition, string detail) =>
        new(
            BackupReasons.RestoreMismatch,
            $"Partition {partition.Id.Number} of topic {partition.Id.Topic} does not match the backup: {detail}. "
                + $"Check that nothing changes the topic or its configuration. {RestoreErrors.StartOver}"
        );

    private async ValueTask ReadBackAsync(IEnumerable<TargetPartition> targets, CancellationToken cancellationToken)
    {
        var reads = targets.ToDictionary(partition => new PartitionRead(
            partition.Live,
            partition.BaseOffset + partition.ReadRecords,
            partition.BaseOffset + partition.Records
        ));
        using var fetcher = new PartitionFetcher(client, time) { Limiter = Limiter };
        await fetcher.ReadAsync(reads.Keys, Consume, cancellationToken);
        if (reads.Keys.FirstOrDefault(read => !read.IsComplete) is { } failed)
            throw RestoreErrors.Temporary($"read {failed.Partition.Id}: {failed.Failure ?? "the log has changed"}");

        ValueTask Consume(PartitionRead read, RecordCursor cursor)
        {
            var partition = reads[read];
            while (cursor.MoveNext())
            {
                var ordinal = cursor.Offset - partition.BaseOffset;
                partition.ReadDigest += RecordDigest.Of(ordinal, RecordContent.Of(cursor));
                partition.ReadRecords++;
            }

            onProgress();
            return ValueTask.CompletedTask;
        }
    }

    /// <summary>Downloads the blocks that an earlier process wrote, and returns their digest.</summary>
    private async Task<Dictionary<TargetPartition, ulong>> DigestRemainingBlocksAsync(
        IReadOnlyList<PlannedTopic> topics,
        List<TargetPartition> targets,
        CancellationToken cancellationToken
    )
    {
        var digests = new Dictionary<TargetPartition, ulong>();
        if (targets.TrueForAll(partition => partition.DigestedFrom == 0 && partition.DigestedTo == partition.Records))
            return digests;

        var blocks = PlannedBlock
            .ListAsync(reader, topics, cancellationToken)
            .Where(block => !partitions.Of(block).HasDigested(block));
        await foreach (var (block, records) in PlannedBlock.ReadAsync(reader, blocks, Fail, cancellationToken))
        {
            var partition = partitions.Of(block);
            digests[partition] = digests.GetValueOrDefault(partition) + BlockEncoder.Digest(block, records, partition);
            records.Dispose();
            onProgress();
        }

        return digests;

        static void Fail(PlannedLoss loss) => throw LossErrors.AlreadyWritten(loss.Range);
    }
}
