using System.Runtime.CompilerServices;
using GitOpsKafka.Backup.Format;

namespace GitOpsKafka.Backup.Restore;

/// <summary>A block and its place in the restored partition. Immutable.</summary>
/// <param name="FirstOrdinal">The number of restored records that precede the block in its partition.</param>
/// <param name="Skipped">The number of leading records that are below the log start offset.</param>
internal sealed record PlannedBlock(PlannedTopic Topic, BlockEntry Entry, long FirstOrdinal, int Skipped)
{
    public int Partition => Entry.History.Partition;

    /// <summary>The number of records that are restored. It may be 0.</summary>
    public int Count => Entry.RecordCount - Skipped;

    public long EndOrdinal => FirstOrdinal + Count;

    /// <summary>Yields the blocks of topics from the indexes. The blocks of each partition ascend.</summary>
    public static async IAsyncEnumerable<PlannedBlock> ListAsync(
        BackupReader reader,
        IEnumerable<PlannedTopic> topics,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        foreach (var sameCheckpoint in topics.GroupBy(topic => topic.Checkpoint.Sequence))
        {
            var partitions = new Dictionary<HistoryKey, (PlannedTopic Topic, long LogStart, long Records)>();
            foreach (var topic in sameCheckpoint)
            {
                foreach (var partition in topic.State.Partitions)
                    partitions[topic.State.HistoryOf(partition)] = (topic, partition.LogStartOffset, 0);
            }

            var checkpoint = sameCheckpoint.First().Checkpoint;
            var states = sameCheckpoint.Select(topic => topic.State);
            await foreach (var entry in reader.ListBlocksAsync(checkpoint, states, cancellationToken))
            {
                var (topic, logStart, records) = partitions[entry.History];
                var block = new PlannedBlock(topic, entry, records, CountBefore(entry, logStart));
                partitions[entry.History] = (topic, logStart, block.EndOrdinal);
                yield return block;
            }
        }
    }

    /// <summary>Downloads blocks in the given order. The caller disposes the records of each one.</summary>
    public static async IAsyncEnumerable<(PlannedBlock Block, DecodedBlock Records)> ReadAsync(
        BackupReader reader,
        IAsyncEnumerable<PlannedBlock> blocks,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var requested = new Queue<PlannedBlock>();
        var entries = blocks.Where(block => block.Count > 0).Select(Request);
        await foreach (var records in new BlockReader(reader.Repository).ReadAsync(entries, cancellationToken))
            yield return (requested.Dequeue(), records);

        BlockEntry Request(PlannedBlock block)
        {
            requested.Enqueue(block);
            return block.Entry;
        }
    }

    /// <summary>Returns the number of this block's restored records that have a lower source offset.</summary>
    public int CountRestoredBefore(long offset) => Math.Max(CountBefore(Entry, offset) - Skipped, 0);

    private static int CountBefore(BlockEntry entry, long offset) =>
        offset >= entry.EndOffset ? entry.RecordCount : entry.Runs.CountBefore(offset);
}
