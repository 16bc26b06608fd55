using GitOpsKafka.Platform.Kinds.Backups;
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
            ["checkpoint"] = backup => backup.LastCheckpointAt,
            ["topics"] = backup => backup.Topics,
            ["lag"] = backup => backup.LagRecords,
            ["gaps"] = backup => backup.Gaps,
            ["drill"] = backup => backup.LastDrill?.FinishedAt,
        };

    protected override BackupColumns Describe(Viewer viewer, KafkaBackup resource, ResourceEntry entry) =>
        BackupColumns.Of(resource, entry);
}

/// <summary>The key figures of a backup. A null value has not been reported. Immutable.</summary>
/// <param name="IsRecoveryPointHealthy">False if the last checkpoint is overdue or has a warning.</param>
public sealed record BackupColumns(
    DateTimeOffset? LastCheckpointAt,
    bool IsRecoveryPointHealthy,
    int? Topics,
    long? LagRecords,
    int? Gaps,
    DrillStatus? LastDrill
)
{
    internal static BackupColumns Of(KafkaBackup backup, ResourceEntry entry) =>
        new(
            backup.Status?.LastRecoverablePoint?.Time,
            !entry.Live.IsCondition("RecoveryPointHealthy", "False"),
            backup.Status?.Topics,
            backup.Status?.LagRecords,
            backup.Status?.GapCount,
            backup.Status?.LastDrill
        );
}
