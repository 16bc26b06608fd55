using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Format.Catalogs;
using GitOpsKafka.Backup.Format.Checkpoints;

namespace GitOpsKafka.Tests.Unit.Backups.Format;

internal static class BackupReaderExtensions
{
    /// <summary>Adds up the blocks that some topics have at a checkpoint. An empty partition has no entry.</summary>
    public static async Task<Dictionary<HistoryKey, PartitionTotals>> SumBlocksAsync(
        this BackupReader reader,
        Checkpoint checkpoint,
        IEnumerable<TopicState> topics,
        CancellationToken cancellationToken
    )
    {
        var totals = new Dictionary<HistoryKey, PartitionTotals>();
        await foreach (var block in reader.ListBlocksAsync(checkpoint, topics, cancellationToken))
            totals[block.History] = totals.GetValueOrDefault(block.History).Add(block);
        return totals;
    }
}
