namespace GitOpsKafka.Platform.BackupProtocol;

/// <summary>
/// Selects a complete checkpoint. At most one property is set. With none, the last checkpoint is restored,
/// and a deleted topic only if the selection has its exact name. Immutable.
/// </summary>
public sealed record RestorePoint
{
    /// <summary>Selects the last checkpoint at or before this time.</summary>
    public DateTimeOffset? Time { get; init; }

    /// <summary>The sequence number of the checkpoint.</summary>
    public long? Checkpoint { get; init; }

    /// <summary>A commit hash or its prefix. Selects the last checkpoint taken while that commit was active.</summary>
    public string? Commit { get; init; }
}
