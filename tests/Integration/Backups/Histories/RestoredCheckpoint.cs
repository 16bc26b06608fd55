using Confluent.Kafka;
using GitOpsKafka.Backup.Format.Checkpoints;

namespace GitOpsKafka.Tests.Integration.Backups.Histories;

/// <summary>What librdkafka found after the restore of a checkpoint, under the names of the source.</summary>
/// <param name="StoredBy">A time by which the round of the checkpoint had ended.</param>
internal sealed record RestoredCheckpoint(Checkpoint Checkpoint, DateTimeOffset StoredBy)
{
    public Dictionary<TopicPartition, List<(long Offset, string Content)>> Records { get; } = [];

    /// <summary>The offset of each group in its input. It is negative if the group has none.</summary>
    public Dictionary<string, long> GroupOffsets { get; } = [];
}
