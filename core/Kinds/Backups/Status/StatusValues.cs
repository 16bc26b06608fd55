using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Core.Kinds.Backups.Status;

/// <summary>Converts the values in a pod's report to those in a status. Pure.</summary>
internal static class StatusValues
{
    public static RecoveryPoint? PointOf(CheckpointSummary? checkpoint) =>
        checkpoint is null
            ? null
            : new RecoveryPoint
            {
                Checkpoint = checkpoint.Sequence,
                Time = ToSeconds(checkpoint.Time),
                Hash = checkpoint.Hash,
                Commit = checkpoint.Commit,
            };

    /// <summary>Truncates a time to whole seconds in UTC, which is the precision of the Kubernetes API.</summary>
    public static DateTimeOffset ToSeconds(DateTimeOffset time) =>
        DateTimeOffset.FromUnixTimeSeconds(time.ToUnixTimeSeconds());

    public static DateTimeOffset? ToSeconds(DateTimeOffset? time) => time is { } value ? ToSeconds(value) : null;
}
