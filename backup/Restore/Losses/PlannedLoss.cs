namespace GitOpsKafka.Backup.Restore.Losses;

/// <summary>A range that a restore omits, and its place in the restored partition. Immutable.</summary>
/// <param name="RecordsBefore">The number of planned records before the range, at the time when it was found.</param>
internal sealed record PlannedLoss(MissingRange Range, long RecordsBefore);
