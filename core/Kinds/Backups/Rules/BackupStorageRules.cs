using GitOpsKafka.Core.Connections;
using GitOpsKafka.Core.Kinds.Backups.Rendering;
using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Core.Kinds.Backups.Rules;

/// <summary>KB-01 to KB-08, KB-17 and KB-18: validates where a backup is stored.</summary>
internal static class BackupStorageRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<Resource>(
                "KB-01",
                Severity.Deny,
                "The storage is either a bucket or a volume",
                "A backup has exactly one location.",
                (resource, _) => StorageField.CheckEach(resource, CheckExactlyOne)
            )
            .ForBackupsAndRestores(),
        Rule.State<Resource>(
                "KB-02",
                Severity.Deny,
                "The bucket, prefix and folder are plain names",
                "A URL is not a bucket name, and a path with . or .. may name another location than it appears to.",
                (resource, _) => StorageField.CheckEach(resource, CheckNames)
            )
            .ForBackupsAndRestores(),
        Rule.State<Resource>(
                "KB-03",
                Severity.Deny,
                "The endpoint is an HTTP or HTTPS URL without credentials",
                "Credentials in a URL would be stored in Git, in a ConfigMap and in the audit log.",
                (resource, _) => StorageField.CheckEach(resource, CheckEndpoint)
            )
            .ForBackupsAndRestores(),
        Rule.State<Resource>(
                "KB-04",
                Severity.Warn,
                "The bucket is reached with an identity",
                "Pods without credentials are usually denied.",
                (resource, _) =>
                    StorageField.CheckEach(resource, (root, storage) => CheckAccess(resource, root, storage))
            )
            .ForBackupsAndRestores(),
        Rule.State<KafkaBackup>(
            "KB-05",
            Severity.Deny,
            "No two backups share a location",
            "A location has one writer, so the second backup would store nothing.",
            CheckLocationIsUnique
        ),
        Rule.State<KafkaBackup>(
            "KB-06",
            Severity.Deny,
            "Several shards need a bucket or a ReadWriteMany volume",
            "Shards run on different Kubernetes nodes, and only one node can mount a ReadWriteOnce volume.",
            CheckShardsCanShare
        ),
        Rule.Transition<KafkaBackup>(
            "KB-07",
            Severity.Deny,
            "Encryption is not added to or removed from a location",
            "A stored backup is encrypted either completely or not at all, so the backup would stop.",
            CheckEncryptionUnchanged
        ),
        Rule.Transition<KafkaBackup>(
            "KB-08",
            Severity.Warn,
            "The location of a backup does not change",
            "A new location starts with a full copy, and the old one no longer expires.",
            CheckLocationUnchanged
        ),
        Rule.State<Resource>(
                "KB-17",
                Severity.Deny,
                "A KMS key needs encryption with KMS",
                "The server rejects a write that requests both AES256 and a KMS key.",
                (resource, _) => StorageField.CheckEach(resource, CheckKmsKey)
            )
            .ForBackupsAndRestores(),
        Rule.State<Resource>(
                "KB-18",
                Severity.Deny,
                "The bucket is reached with TLS, unless allowCleartext is set",
                "Anyone on the network could read the records, and could repeat the signed requests.",
                (resource, _) => StorageField.CheckEach(resource, CheckTls)
            )
            .ForBackupsAndRestores(),
    ];

    private static IEnumerable<Finding> CheckExactlyOne(FieldPath root, BackupStorage? storage) =>
        storage switch
        {
            { S3: null, Volume: null } => [Finding.Required(root, "set s3 or volume")],
            { S3: not null, Volume: not null } =>
            [
                Finding.Forbidden(root.Field("volume"), "cannot be set together with s3; remove one of them"),
            ],
            _ => [],
        };

    private static IEnumerable<Finding> CheckNames(FieldPath root, BackupStorage? storage)
    {
        // The value is not printed, because a URL in this field may contain credentials.
        if (storage?.S3?.Bucket is { } bucket && !bucket.All(IsBucketCharacter))
        {
            yield return Finding
                .InvalidWithoutValue(
                    root.Field("s3").Field("bucket"),
                    "must be only the name of the bucket; put the server in endpoint and the path in prefix"
                )
                .WithHiddenValue(bucket);
        }

        if (CheckPath(root.Field("s3").Field("prefix"), storage?.S3?.Prefix) is { } prefix)
            yield return prefix;
        if (CheckPath(root.Field("volume").Field("path"), storage?.Volume?.Path) is { } folder)
            yield return folder;
    }

    private static bool IsBucketCharacter(char character) =>
        char.IsAsciiLetterOrDigit(character) || character is '.' or '-' or '_';

    private static Finding? CheckPath(FieldPath field, string? text)
    {
        var path = BackupJobs.Normalize(text);
        if (path.Length == 0)
            return null;

        var isPlain =
            !path.Any(character => char.IsControl(character) || character == '\\')
            && !Array.Exists(path.Split('/'), segment => segment is "" or "." or "..");
        return isPlain
            ? null
            : Finding
                .InvalidWithoutValue(
                    field,
                    "must be names separated by single slashes, such as kafka/orders, without . or .."
                )
                .WithHiddenValue(path);
    }

    private static IEnumerable<Finding> CheckEndpoint(FieldPath root, BackupStorage? storage)
    {
        if (storage?.S3?.Endpoint is not { } endpoint)
            yield break;

        var path = root.Field("s3").Field("endpoint");
        if (endpoint.AsSpan().ContainsAny('@', '?', '#'))
        {
            yield return Finding
                .Forbidden(
                    path,
                    "must not contain credentials or a query; put the access key in a Secret, and set credentials"
                )
                .WithHiddenValue(endpoint);
        }
        else if (!Uri.TryCreate(endpoint, UriKind.Absolute, out var url) || url.Scheme is not ("http" or "https"))
        {
            yield return Finding
                .InvalidWithoutValue(path, "must be a URL such as https://s3.example.com")
                .WithHiddenValue(endpoint);
        }
    }

    private static IEnumerable<Finding> CheckKmsKey(FieldPath root, BackupStorage? storage)
    {
        if (storage?.S3 is { ServerSideEncryption: "AES256", KmsKeyId: not null })
        {
            yield return Finding.Forbidden(
                root.Field("s3").Field("kmsKeyId"),
                "cannot be used with AES256; remove it, or set serverSideEncryption to aws:kms"
            );
        }
    }

    /// <summary>A live resource without TLS stays valid only while it keeps its endpoint.</summary>
    private static IEnumerable<Finding> CheckTls(FieldPath root, BackupStorage? storage)
    {
        if (
            storage?.S3 is { AllowCleartext: not true, Endpoint: { } endpoint }
            && Uri.TryCreate(endpoint, UriKind.Absolute, out var url)
            && CleartextCredentials.IsExposed(url)
        )
        {
            yield return Finding
                .Forbidden(
                    root.Field("s3").Field("endpoint"),
                    "would send the records without TLS; use https://, with ca if the server has a private CA, "
                        + "or accept that with allowCleartext: true"
                )
                .WithHiddenValue(endpoint);
        }
    }

    private static IEnumerable<Finding> CheckAccess(Resource resource, FieldPath root, BackupStorage? storage)
    {
        if (storage?.S3 is not { } s3)
            yield break;

        if (s3.Credentials is null && BackupIdentity.Of(resource).Spec.Template?.ServiceAccountName is null)
        {
            yield return Finding.FieldRemark(
                root.Field("s3").Field("credentials"),
                "is not set; set it, or set spec.template.serviceAccountName to an account with a workload identity"
            );
        }
    }

    private static IEnumerable<Finding> CheckLocationIsUnique(KafkaBackup backup, RuleInput input)
    {
        if (StorageField.LocationOf(backup.Spec.Storage) is not { } location)
            return [];

        return input
            .Related.ActiveSiblings(backup)
            .Where(other => StorageField.LocationOf(other.Spec.Storage) == location)
            .Select(other =>
                Finding.Forbidden(
                    StorageField.Path,
                    $"is also the location of KafkaBackup {other.Metadata.Name}; use another prefix or path"
                )
            );
    }

    private static IEnumerable<Finding> CheckShardsCanShare(KafkaBackup backup, RuleInput input)
    {
        if (backup.Spec is { Shards: > 1, Storage.Volume.AccessMode: VolumeAccessMode.ReadWriteOnce })
        {
            yield return Finding.Invalid(
                FieldPath.Spec.Field("shards"),
                backup.Spec.Shards,
                "must be 1 for a ReadWriteOnce volume; use s3, or a claim with accessMode: ReadWriteMany"
            );
        }
    }

    private static IEnumerable<Finding> CheckEncryptionUnchanged(KafkaBackup old, KafkaBackup backup, RuleInput input)
    {
        // A backup that has stored nothing yet, for example because its key was missing, can still be corrected.
        var hasStoredNothing = old.Status is { LastRecoverablePoint: null };
        if (
            !hasStoredNothing
            && IsSameLocation(old, backup)
            && (old.Spec.Encryption is null) != (backup.Spec.Encryption is null)
        )
        {
            yield return Finding.Forbidden(
                FieldPath.Spec.Field("encryption"),
                "cannot be added to or removed from a stored backup; also change the prefix or path"
            );
        }
    }

    private static IEnumerable<Finding> CheckLocationUnchanged(KafkaBackup old, KafkaBackup backup, RuleInput input)
    {
        if (!IsSameLocation(old, backup))
        {
            yield return Finding.FieldRemark(
                StorageField.Path,
                "an empty location starts a new backup; the old backup is kept, and no longer expires"
            );
        }
    }

    private static bool IsSameLocation(KafkaBackup old, KafkaBackup backup) =>
        StorageField.LocationOf(old.Spec.Storage) == StorageField.LocationOf(backup.Spec.Storage);
}
