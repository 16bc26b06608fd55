using GitOpsKafka.Core.Kinds.Backups.Rules;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Karapace.Registries;

namespace GitOpsKafka.Core.Kinds.Backups.Rendering;

/// <summary>
/// What the pods of a backup or a restore need from the resource and its related resources. Immutable.
/// </summary>
/// <param name="Cluster">A KafkaCluster or an ExternalKafkaCluster.</param>
/// <param name="Source">The KafkaBackup that a restore references. Null otherwise.</param>
/// <param name="SchemaTopics">The topics of the cluster's schema registries, sorted. Empty for a restore.</param>
internal sealed record BackupInputs(
    Resource Cluster,
    BackupStorage Storage,
    BackupEncryption? Encryption,
    KafkaBackup? Source,
    ImmutableArray<string> SchemaTopics
)
{
    /// <summary>The separate location of a restore's journal, if it has one.</summary>
    public BackupStorage? Journal { get; init; }

    /// <summary>The claim that is mounted only for the journal. A pod cannot list one claim twice.</summary>
    public string? JournalClaim =>
        Journal?.Volume?.ClaimName is { } claim && claim != Storage.Volume?.ClaimName ? claim : null;

    /// <summary>Whether the pod writes nothing to the volume of the backup.</summary>
    public bool IsStorageReadOnly => Journal?.S3 is not null || JournalClaim is not null;

    /// <summary>Returns the resources that must exist before the pods can be rendered, the cluster first.</summary>
    public static ImmutableArray<ResourceKey> ReferencedKeys(BackupIdentity identity) =>
        identity.Spec is KafkaRestoreSpec { BackupRef: { } backup }
            ? [identity.ClusterKey, ResourceKey.Of(KafkaBackup.KindName, identity.Namespace, backup.Name)]
            : [identity.ClusterKey];

    /// <returns>Null while a related resource does not exist, cannot be read or was not observed.</returns>
    public static BackupInputs? Find(BackupIdentity identity, ObservedState observed)
    {
        if (observed.ReadIfObserved(identity.ClusterKey) is not { } cluster)
            return null;

        if (identity.Spec is KafkaBackupSpec backup)
        {
            return observed.Objects.ContainsKey(ResourceKinds.Registries)
                ? new BackupInputs(cluster, backup.Storage, backup.Encryption, null, SchemaTopicsOf(identity, observed))
                : null;
        }

        var restore = (KafkaRestoreSpec)identity.Spec;
        var own = new BackupInputs(cluster, restore.Storage ?? new BackupStorage(), restore.Encryption, null, [])
        {
            Journal = restore.Journal,
        };
        if (restore.BackupRef is null)
            return own;

        if (observed.ReadIfObserved(ReferencedKeys(identity)[1]) is not KafkaBackup source)
            return null;

        // The restore's journal and its fence are recorded in the location where it began. It follows new credentials
        // of its backup, but not a new location.
        return
            identity.RecordedSource is { } recorded
            && StorageField.LocationOf(recorded.Storage) != StorageField.LocationOf(source.Spec.Storage)
            ? own with
            {
                Storage = recorded.Storage,
                Encryption = recorded.Encryption,
                Source = source,
            }
            : own with
            {
                Storage = source.Spec.Storage,
                Encryption = source.Spec.Encryption,
                Source = source,
            };
    }

    private static ImmutableArray<string> SchemaTopicsOf(BackupIdentity identity, ObservedState observed) =>
        [
            .. observed
                .OfType(ResourceKinds.Registries)
                .Values.Where(live => ResourceKinds.ParentOf(live) == identity.ClusterKey)
                .Select(live => ResourceJson.TryRead<SchemaRegistry>(live.Json)?.Spec.Topic)
                .OfType<string>()
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal),
        ];
}
