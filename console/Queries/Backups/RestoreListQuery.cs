using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Backups;

/// <summary>Lists KafkaRestores with their progress. Thread-safe.</summary>
public sealed class RestoreListQuery(LiveResources resources)
    : ResourceListQuery<KafkaRestore, RestoreColumns>(resources, KafkaRestore.KindName)
{
    protected override IReadOnlyDictionary<string, Func<RestoreColumns, IComparable?>> SortKeys { get; } =
        new Dictionary<string, Func<RestoreColumns, IComparable?>>
        {
            ["backup"] = restore => restore.Backup,
            ["phase"] = restore => restore.Phase,
            ["records"] = restore => restore.Status.RestoredRecords,
            ["started"] = restore => restore.Status.StartedAt,
        };

    protected override RestoreColumns Describe(Viewer viewer, KafkaRestore resource, ResourceEntry entry) =>
        RestoreColumns.Of(resource);

    protected override string? SearchTextOf(KafkaRestore resource) => resource.Spec.BackupRef?.Name;
}

/// <summary>The progress of a restore. A null value has not been reported. Immutable.</summary>
/// <param name="Backup">The name of the KafkaBackup; null if the restore names a storage location.</param>
public sealed record RestoreColumns(string? Backup, KafkaRestoreStatus Status)
{
    public RestorePhase Phase => Status.Phase ?? RestorePhase.Pending;

    public StatusLevel Level =>
        Phase switch
        {
            RestorePhase.Completed => Status.MissingRanges > 0 ? StatusLevel.Error : StatusLevel.Success,
            RestorePhase.Failed => StatusLevel.Error,
            _ => StatusLevel.Neutral,
        };

    /// <summary>The recorded source is omitted, because it is a copy of a spec and is not redacted.</summary>
    internal static RestoreColumns Of(KafkaRestore restore) =>
        new(restore.Spec.BackupRef?.Name, (restore.Status ?? new KafkaRestoreStatus()) with { Source = null });
}
