using System.Runtime.CompilerServices;
using GitOpsKafka.Backup.Restore.Losses;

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

    /// <summary>Yields the blocks of topics, and fails at a loss that is not planned.</summary>
    public static IAsyncEnumerable<PlannedBlock> ListAsync(
        BackupReader reader,
        IEnumerable<PlannedTopic> topics,
        CancellationToken cancellationToken
    ) => ListAsync(reader, topics, Fail, cancellationToken);

    /// <summary>Yields the blocks of topics from the indexes. The blocks of each partition ascend.</summary>
    /// <param name="onLoss">Receives each range without an index, unless it is among the topic's losses.</param>
    public static async IAsyncEnumerable<PlannedBlock> ListAsync(
        BackupReader reader,
        IEnumerable<PlannedTopic> topics,
        Action<PlannedLoss> onLoss,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        foreach (var sameCheckpoint in topics.GroupBy(topic => topic.Checkpoint.Sequence))
        {
            var partitions = new Dictionary<HistoryKey, PartitionNumbering>();
            foreach (var topic in sameCheckpoint)
            {
                var losses = topic.Losses.ToLookup(loss => loss.Range.Partition);
                foreach (var partition in topic.State.Partitions)
                    partitions[topic.State.HistoryOf(partition)] = new(topic, partition, losses[partition.Partition]);
            }

            var checkpoint = sameCheckpoint.First().Checkpoint;
            var states = sameCheckpoint.Select(topic => topic.State);
            await foreach (var entry in reader.ListBlocksAsync(checkpoint, states, Report, cancellationToken))
            {
                if (partitions[entry.History].Place(entry) is { } block)
                    yield return block;
            }

            void Report(LostRange range)
            {
                foreach (var loss in partitions[range.History].Place(range))
                    onLoss(loss);
            }
        }
    }

    /// <summary>Downloads blocks in the given order. The caller disposes the records of each one.</summary>
    /// <param name="onLoss">Is called in place of each damaged block.</param>
    public static async IAsyncEnumerable<(PlannedBlock Block, DecodedBlock Records)> ReadAsync(
        BackupReader reader,
        IAsyncEnumerable<PlannedBlock> blocks,
        Action<PlannedLoss> onLoss,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var requested = new Queue<PlannedBlock>();
        var entries = blocks.Where(block => block.Count > 0).Select(Request);
        await foreach (var records in new BlockReader(reader.Repository).ReadAsync(entries, Skip, cancellationToken))
            yield return (requested.Dequeue(), records);

        void Skip(BlockEntry _, DamagedObject damage) => onLoss(requested.Dequeue().ToLoss(damage));

        BlockEntry Request(PlannedBlock block)
        {
            requested.Enqueue(block);
            return block.Entry;
        }
    }

    /// <summary>Returns the number of this block's restored records that have a lower source offset.</summary>
    public int CountRestoredBefore(long offset) => Math.Max(CountBefore(Entry, offset) - Skipped, 0);

    public PlannedLoss ToLoss(DamagedObject damage)
    {
        var range = new MissingRange
        {
            Topic = Topic.Name,
            Partition = Partition,
            FromOffset = Math.Max(Entry.FirstOffset, Topic.State.Partitions[Partition].LogStartOffset),
            ToOffset = Entry.EndOffset,
            Records = Count,
            Key = damage.Key,
        };
        return new PlannedLoss(range, FirstOrdinal);
    }

    public static int CountBefore(BlockEntry entry, long offset) =>
        offset >= entry.EndOffset ? entry.RecordCount : entry.Runs.CountBefore(offset);

    private static void Fail(PlannedLoss loss) => throw LossErrors.Unreadable([loss.Range]);
}
