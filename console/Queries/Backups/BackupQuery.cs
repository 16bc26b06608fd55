using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Backups;

/// <summary>Describes one KafkaBackup or KafkaRestore from its spec and its status. Thread-safe.</summary>
public sealed class BackupQuery(ResourceViewQuery views, LiveResources resources)
{
    private const int MaxRestores = 10;

    /// <returns>Null if the backup does not exist or the viewer may not read it.</returns>
    public ResourceView<BackupDetails>? Backup(ViewRequest request) =>
        views.Run<KafkaBackup, BackupDetails>(request, (backup, entry) => Describe(request.Viewer, backup, entry));

    /// <returns>Null if the restore does not exist or the viewer may not read it.</returns>
    public ResourceView<RestoreDetails>? Restore(ViewRequest request) =>
        views.Run<KafkaRestore, RestoreDetails>(request, (restore, _) => Describe(restore));

    private static string? LocationOf(BackupStorage? storage) =>
        storage switch
        {
            { S3: { } s3 } => $"s3://{s3.Bucket}/{s3.Prefix}".TrimEnd('/'),
            { Volume: { } volume } => $"PVC {volume.ClaimName}/{volume.Path}".TrimEnd('/'),
            _ => null,
        };

    private static RestoreDetails Describe(KafkaRestore restore)
    {
        var location = LocationOf(restore.Spec.Storage ?? restore.Status?.Source?.Storage);
        return new RestoreDetails(RestoreColumns.Of(restore), restore.Spec.Topics, restore.Spec.Groups, location);
    }

    private BackupDetails Describe(Viewer viewer, KafkaBackup backup, ResourceEntry entry)
    {
        var spec = backup.Spec;
        return new BackupDetails(BackupColumns.Of(backup, entry), spec.Topics, spec.Groups, spec.Interval)
        {
            Location = LocationOf(spec.Storage),
            Retention = spec.Retention,
            IsEncrypted = spec.Encryption is not null,
            DrillInterval = spec.Drill?.Interval,
            Restores = [.. RestoresOf(viewer, backup.Key).Take(MaxRestores)],
        };
    }

    private IEnumerable<ResourceRow<RestoreColumns>> RestoresOf(Viewer viewer, ResourceKey backup) =>
        from entry in resources.List(viewer, KafkaRestore.KindName)
        let restore = entry.Resource as KafkaRestore
        where entry.Key.Namespace == backup.Namespace && restore?.Spec.BackupRef?.Name == backup.Name
        orderby entry.CreatedAt descending
        select new ResourceRow<RestoreColumns>(
            entry.Key,
            entry.State,
            entry.Parent,
            entry.CreatedAt,
            RestoreColumns.Of(restore!)
        );
}

/// <summary>One backup. Immutable.</summary>
public sealed record BackupDetails(BackupColumns Figures, NameSelection Topics, NameSelection Groups, string Interval)
{
    public string? Location { get; init; }

    /// <summary>Null if nothing expires.</summary>
    public string? Retention { get; init; }

    public bool IsEncrypted { get; init; }

    /// <summary>Null if no drills are scheduled.</summary>
    public string? DrillInterval { get; init; }

    /// <summary>The latest restores from this backup, newest first.</summary>
    public ImmutableArray<ResourceRow<RestoreColumns>> Restores { get; init; } = [];
}

/// <summary>One restore. Immutable.</summary>
public sealed record RestoreDetails(
    RestoreColumns Figures,
    NameSelection Topics,
    NameSelection Groups,
    string? Location
);
