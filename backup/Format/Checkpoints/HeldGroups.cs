namespace GitOpsKafka.Backup.Format.Checkpoints;

/// <summary>
/// Says that a checkpoint has earlier group offsets than Kafka had, because it may lack records that the consumers
/// wrote before their last commit. Immutable.
/// </summary>
/// <param name="Since">When the offsets last advanced, or were first held back.</param>
/// <param name="Partition">A partition that lacks such records, as <c>TOPIC-NUMBER</c>.</param>
/// <param name="ReadAt">When the stored offsets were read. Null if all groups start at the beginning.</param>
/// <param name="Pending">Newer offsets that a later checkpoint can store. Null if there are none.</param>
internal sealed record HeldGroups(
    DateTimeOffset Since,
    string Partition,
    DateTimeOffset? ReadAt = null,
    PendingGroups? Pending = null
);
