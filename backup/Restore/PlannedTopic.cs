using GitOpsKafka.Backup.Restore.Expiration;
using GitOpsKafka.Backup.Restore.Losses;

namespace GitOpsKafka.Backup.Restore;

/// <summary>
/// A topic as it was at a checkpoint. It has the records from each partition's log start offset at that time, so a
/// restore does not bring back records that Kafka had already deleted. Immutable.
/// </summary>
internal sealed record PlannedTopic
{
    public required TopicState State { get; init; }

    /// <summary>The checkpoint, without its lists.</summary>
    public required Checkpoint Checkpoint { get; init; }

    public required string TargetName { get; init; }

    /// <summary>Whether the topic is restored first, or only checked if its target has records.</summary>
    public bool IsSchemaTopic { get; init; }

    /// <summary>The number of records in each partition.</summary>
    public IReadOnlyList<long> RecordsByPartition { get; init; } = [];

    /// <summary>The size of the records without compression.</summary>
    public long Bytes { get; init; }

    /// <summary>An estimate of the records that the topic's retention deletes soon after the restore.</summary>
    public long ExpiringRecords { get; init; }

    /// <summary>The causes of <see cref="ExpiringRecords"/>.</summary>
    public Expiry Expiry { get; init; } = new();

    /// <summary>The effective configuration of the target. Null until the target cluster is checked.</summary>
    public CleanupSettings? Cleanup { get; init; }

    /// <summary>The records that the backup has, but that Kafka had deleted before the checkpoint.</summary>
    public long DeletedRecords { get; init; }

    public IReadOnlyList<BackupGap> Gaps { get; init; } = [];

    /// <summary>The ranges that are omitted because of damage. No count or offset includes their records.</summary>
    public IReadOnlyList<PlannedLoss> Losses { get; init; } = [];

    public IReadOnlyList<PlannedOffset> Offsets { get; init; } = [];

    /// <summary>The name in the backup.</summary>
    public string Name => State.Name;

    public int Partitions => State.Partitions.Count;

    public long Records => RecordsByPartition.Sum();

    /// <summary>The selected groups that have offsets in this topic, sorted by name.</summary>
    public IReadOnlyList<string> Groups =>
        [.. Offsets.Select(offset => offset.Group).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
}
