using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Backups;

/// <summary>Lists KafkaBackups with the age of their last checkpoint. Thread-safe.</summary>
public sealed class BackupListQuery(LiveResources resources)
    : ResourceListQuery<KafkaBackup, BackupColumns>(resources, KafkaBackup.KindName)
{
    protected override IReadOnlyDictionary<string, Func<BackupColumns, IComparable?>> SortKeys { get; } =
        new Dictionary<string, Func<BackupColumns, IComparable?>>
        {
            ["checkpoint"] = backup => backup.Status.LastRecoverablePoint?.Time,
            ["topics"] = backup => backup.Status.Topics,
            ["lag"] = backup => backup.Status.LagRecords,
            ["gaps"] = backup => backup.Status.GapCount,
            ["drill"] = backup => backup.Status.LastDrill?.FinishedAt,
        };

    protected override BackupColumns Describe(Viewer viewer, KafkaBackup resource, ResourceEntry entry) =>
        BackupColumns.Of(resource, entry);
}

/// <summary>The key figures of a backup. A null value has not been reported. Immutable.</summary>
/// <param name="IsRecoveryPointHealthy">False if the last checkpoint is overdue or has a warning.</param>
public sealed record BackupColumns(KafkaBackupStatus Status, bool IsRecoveryPointHealthy)
{
    internal static BackupColumns Of(KafkaBackup backup, ResourceEntry entry) =>
        new(backup.Status ?? new KafkaBackupStatus(), !entry.Live.IsCondition("RecoveryPointHealthy", "False"));
}
