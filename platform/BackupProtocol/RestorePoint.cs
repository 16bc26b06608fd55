namespace GitOpsKafka.Platform.BackupProtocol;

/// <summary>
/// Selects a complete checkpoint. At most one property is set. With none, each topic is restored from the last
/// checkpoint that contains it. Immutable.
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
