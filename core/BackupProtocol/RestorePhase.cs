namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>The steps of a restore, in order. A restore ends in one of the last two.</summary>
public enum RestorePhase
{
    Pending,
    Restoring,
    Verifying,
    Committing,
    Completed,
    Failed,
}
