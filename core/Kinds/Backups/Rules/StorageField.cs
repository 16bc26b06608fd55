using GitOpsKafka.Core.Kinds.Backups.Rendering;

namespace GitOpsKafka.Core.Kinds.Backups.Rules;

/// <summary>Reads <c>spec.storage</c>, which a KafkaBackup and a KafkaRestore share, for the rules.</summary>
internal static class StorageField
{
    public static FieldPath Path { get; } = FieldPath.Spec.Field("storage");

    public static FieldPath JournalPath { get; } = FieldPath.Spec.Field("journal");

    public static BackupStorage? Of(Resource resource) =>
        resource switch
        {
            KafkaBackup backup => backup.Spec.Storage,
            KafkaRestore restore => restore.Spec.Storage,
            _ => null,
        };

    /// <summary>Applies a check to <c>spec.storage</c> and to the <c>spec.journal</c> of a restore.</summary>
    public static IEnumerable<Finding> CheckEach(
        Resource resource,
        Func<FieldPath, BackupStorage?, IEnumerable<Finding>> check
    ) => check(Path, Of(resource)).Concat(check(JournalPath, (resource as KafkaRestore)?.Spec.Journal));

    /// <summary>
    /// Returns text that is equal for two spellings of the same location, or null if there is no location. The text
    /// may contain credentials from an invalid endpoint, so it must not be printed.
    /// </summary>
    public static string? LocationOf(BackupStorage? storage) =>
        storage switch
        {
            { S3: { } s3 } =>
                $"s3\n{s3.Endpoint?.TrimEnd('/').ToLowerInvariant()}\n{s3.Bucket}\n{BackupJobs.Normalize(s3.Prefix)}",
            { Volume: { } volume } => $"volume\n{volume.ClaimName}\n{BackupJobs.Normalize(volume.Path)}",
            _ => null,
        };

    /// <summary>Returns a copy of a rule for any resource that is restricted to the two kinds.</summary>
    public static Rule ForBackupsAndRestores(this Rule rule) => rule.For(KafkaBackup.KindName, KafkaRestore.KindName);
}
