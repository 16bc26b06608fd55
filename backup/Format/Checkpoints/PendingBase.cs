namespace GitOpsKafka.Backup.Format.Checkpoints;

/// <summary>
/// An unfinished copy of a compacted partition. When it has caught up, its generation becomes that of the partition.
/// Immutable.
/// </summary>
internal sealed record PendingBase(
    long Generation,
    long NextOffset,
    int? LeaderEpoch = null,
    DateTimeOffset? BeganAt = null,
    BatchIdentity? LastBatch = null
);
