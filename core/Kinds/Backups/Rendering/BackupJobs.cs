using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.ExternalClusters;

namespace GitOpsKafka.Core.Kinds.Backups.Rendering;

/// <summary>Converts a KafkaBackup or a KafkaRestore to the <see cref="BackupJob"/> that its pods run. Pure.</summary>
public static class BackupJobs
{
    /// <summary>The folder at which the pods mount a storage volume.</summary>
    internal const string VolumeFolder = "/var/lib/kafka";

    /// <summary>The folder at which a restore mounts the volume of its journal. Pod templates cannot use it.</summary>
    internal const string JournalFolder = "/run/kafka/journal";

    /// <summary>Returns what a restore writes.</summary>
    public static RestoreSettings RestoreSettingsOf(KafkaRestore restore)
    {
        var spec = restore.Spec;
        return new RestoreSettings
        {
            Id = RestoreIdOf(restore),
            Point = spec.Point ?? new RestorePoint(),
            Topics = spec.Topics,
            Rename = spec.Rename,
            Groups = spec.Groups,
            ActiveGroups = spec.ActiveGroups,
            Acls = spec.Acls,
            Quotas = spec.Quotas,
            Schemas = spec.Schemas,
            // The fence denies User:*, so it would also lock out the restore, which is no super user there.
            Fence = !TargetsExternalCluster(spec),
            AcceptRecordLoss = spec.AcceptRecordLoss == true,
            Compression = spec.Compression,
            MaxBytesPerSecond = RateOf(spec),
        };
    }

    internal static BackupJob Of(BackupIdentity identity, BackupInputs inputs) =>
        new()
        {
            Kafka = ConnectionOf(identity, inputs.Cluster),
            Storage = LocationOf(inputs.Storage, VolumeFolder, filePrefix: ""),
            Journal = JournalOf(inputs),
            EncryptionKeyFile = PathIfSet(inputs.Encryption, BackupFiles.EncryptionKey),
            TokenFile = BackupFiles.PathOf(BackupFiles.Token),
            Backup = identity.Spec is KafkaBackupSpec backup ? BackupSettingsOf(identity, backup, inputs) : null,
            Restore = identity.Resource is KafkaRestore restore ? RestoreSettingsOf(restore) : null,
        };

    /// <summary>Returns a prefix or a folder without the slashes at its ends.</summary>
    internal static string Normalize(string? path) => path?.Trim('/') ?? "";

    /// <summary>
    /// Returns the ID under which the store records a restore. It covers the fields that determine the result. The ID
    /// is stored, so its inputs must stay the same in every release: otherwise a completed restore would run again.
    /// </summary>
    private static string RestoreIdOf(KafkaRestore restore)
    {
        var spec = restore.Spec;
        var hash = Planner.Hash([
            TargetsExternalCluster(spec) ? $"{spec.ClusterRef.Kind}/{spec.ClusterRef.Name}" : spec.ClusterRef.Name,
            spec.Point?.Time?.UtcDateTime.ToString("O", CultureInfo.InvariantCulture) ?? "",
            spec.Point?.Checkpoint?.ToString(CultureInfo.InvariantCulture) ?? "",
            spec.Point?.Commit ?? "",
            Planner.Hash(spec.Topics.Include),
            Planner.Hash(spec.Topics.Exclude),
            Planner.Hash(spec.Rename.SelectMany(rename => new[] { rename.From, rename.To })),
            Planner.Hash(spec.Groups.Include),
            Planner.Hash(spec.Groups.Exclude),
            $"{spec.Acls} {spec.Quotas} {spec.Schemas}",
        ]);
        return $"{restore.Metadata.Namespace}.{restore.Metadata.Name}.{hash[..16]}";
    }

    private static bool TargetsExternalCluster(BackupPods spec) =>
        spec.ClusterRef.Kind == ExternalKafkaCluster.KindName;

    private static BackupSettings BackupSettingsOf(BackupIdentity identity, KafkaBackupSpec spec, BackupInputs inputs)
    {
        var shards = Enumerable.Range(0, spec.Shards).Select(shard => BackupRenderer.UrlOf(identity.Key, shard));
        // An external cluster outlives its resource, so its ID identifies it instead of the UID.
        var cluster = (inputs.Cluster as ExternalKafkaCluster)?.PinnedId() ?? inputs.Cluster.Metadata.Uid;
        return new BackupSettings
        {
            Owner = $"{identity.Namespace}/{identity.Key.Name}/{cluster}",
            Topics = spec.Topics,
            Groups = spec.Groups,
            SchemaTopics = inputs.SchemaTopics,
            Interval = BackupSchedule.IntervalOf(spec),
            Retention = DurationText.TryParse(spec.Retention),
            Compress = spec.Compression == BackupCompression.Zstd,
            MaxBytesPerSecond = RateOf(spec),
            Shards = spec.Shards > 1 ? [.. shards] : [],
            Drill = DurationText.TryParse(spec.Drill?.Interval) is { } drillInterval
                ? new DrillSettings { Interval = drillInterval, Topics = spec.Drill!.Topics }
                : null,
        };
    }

    private static KafkaConnection ConnectionOf(BackupIdentity identity, Resource cluster)
    {
        if (cluster is ExternalKafkaCluster external)
        {
            return new KafkaConnection
            {
                Bootstrap = external.Spec.Connection.BootstrapServers,
                External = ExternalTargets.Of(external),
            };
        }

        var listener = ClusterRenderer.OperatorListener((KafkaCluster)cluster);
        var plaintext = new KafkaConnection
        {
            Bootstrap = ClusterRenderer.BrokersAddress(identity.ClusterKey, listener.Port),
        };
        if (!listener.UsesTls)
            return plaintext;

        return plaintext with
        {
            CaFile = BackupFiles.PathOf(BackupFiles.ClusterTrust),
            CertificateFile = BackupFiles.PathOf(BackupFiles.ClientCertificate),
            KeyFile = BackupFiles.PathOf(BackupFiles.ClientKey),
        };
    }

    private static StorageLocation? JournalOf(BackupInputs inputs)
    {
        var folder = inputs.JournalClaim is null ? VolumeFolder : JournalFolder;
        return inputs.Journal is null ? null : LocationOf(inputs.Journal, folder, BackupFiles.JournalPrefix);
    }

    private static StorageLocation LocationOf(BackupStorage storage, string folder, string filePrefix)
    {
        if (storage.S3 is not { } s3)
            return new StorageLocation { Path = $"{folder}/{Normalize(storage.Volume?.Path)}".TrimEnd('/') };

        return new StorageLocation
        {
            S3 = new S3Location
            {
                Bucket = s3.Bucket,
                Prefix = Normalize(s3.Prefix),
                Endpoint = s3.Endpoint,
                Region = s3.Region,
                ForcePathStyle = s3.ForcePathStyle,
                ServerSideEncryption = s3.ServerSideEncryption,
                KmsKeyId = s3.KmsKeyId,
                CaFile = PathIfSet(s3.Ca, filePrefix + BackupFiles.StorageTrust),
                AccessKeyIdFile = PathIfSet(s3.Credentials, filePrefix + BackupFiles.AccessKeyId),
                SecretAccessKeyFile = PathIfSet(s3.Credentials, filePrefix + BackupFiles.SecretAccessKey),
            },
        };
    }

    private static string? PathIfSet(object? source, string file) => source is null ? null : BackupFiles.PathOf(file);

    private static long? RateOf(BackupPods spec) =>
        spec.MaxBytesPerSecond is { } rate ? (long)Math.Clamp(rate.Value, 1, long.MaxValue) : null;
}
