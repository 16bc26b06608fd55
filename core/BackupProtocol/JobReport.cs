namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>The state of a backup pod or a restore pod. It contains no secrets. Immutable.</summary>
public sealed record JobReport
{
    /// <summary>Null for a restore, and until the pod has read the store.</summary>
    public BackupReport? Backup { get; init; }

    /// <summary>Null for a backup, and until the pod has read the store.</summary>
    public RestoreReport? Restore { get; init; }

    /// <summary>What currently prevents progress, or why the restore failed. Null if nothing does.</summary>
    public JobFault? Fault { get; init; }
}
