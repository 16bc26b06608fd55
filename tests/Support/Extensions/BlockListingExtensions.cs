using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Format.Blocks;
using GitOpsKafka.Backup.Format.Checkpoints;

namespace GitOpsKafka.Tests.Support;

internal static class BlockListingExtensions
{
    /// <summary>Yields the blocks that some topics have at a checkpoint, and fails if any may be missing.</summary>
    public static IAsyncEnumerable<BlockEntry> ListBlocksAsync(
        this BackupReader reader,
        Checkpoint checkpoint,
        IEnumerable<TopicState> topics,
        CancellationToken cancellationToken
    ) => reader.ListBlocksAsync(checkpoint, topics, onLoss: null, cancellationToken);
}
