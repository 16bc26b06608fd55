namespace GitOpsKafka.Backup.Format.Checkpoints;

/// <summary>The checkpoints from First to Last inclusive, which existed but cannot be read. Immutable.</summary>
internal sealed record LostCheckpoints(long First, long Last, DamagedObject Cause);
