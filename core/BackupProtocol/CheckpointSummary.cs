namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>Identifies a checkpoint. Immutable.</summary>
/// <param name="Time">When the offsets were read. Records that were committed before are covered.</param>
/// <param name="Hash">The SHA-256 hash of the stored checkpoint, in hexadecimal.</param>
/// <param name="Commit">The Git commit that was active at that time. Null if it is unknown.</param>
public sealed record CheckpointSummary(long Sequence, DateTimeOffset Time, string Hash, string? Commit);
