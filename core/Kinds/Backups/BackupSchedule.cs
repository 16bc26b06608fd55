namespace GitOpsKafka.Core.Kinds.Backups;

/// <summary>The times that derive from the interval of a KafkaBackup. Pure.</summary>
internal static class BackupSchedule
{
    private static readonly TimeSpan DefaultInterval = TimeSpan.FromMinutes(1);

    /// <summary>The time that a checkpoint may take to upload, and a pod to restart.</summary>
    private static readonly TimeSpan Slack = TimeSpan.FromMinutes(5);

    public static TimeSpan IntervalOf(KafkaBackupSpec spec) => DurationText.TryParse(spec.Interval) ?? DefaultInterval;

    /// <summary>Returns the age at which the last checkpoint is overdue. The alert uses the same limit.</summary>
    public static TimeSpan OverdueAfter(KafkaBackupSpec spec) => (2 * IntervalOf(spec)) + Slack;
}
