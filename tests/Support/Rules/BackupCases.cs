using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

/// <summary>Cases for the rules of KafkaBackup and KafkaRestore.</summary>
internal static class BackupCases
{
    private const string Immutable =
        "Forbidden: is immutable, because a restore runs once; create a KafkaRestore with a new name";

    private const string NoRegex = "* is the only wildcard, and regular expressions are not supported";

    private static readonly SecretValue Secret = new()
    {
        SecretKeyRef = new SecretKeyRef { Name = "backup", Key = "value" },
    };

    private static readonly BackupEncryption Encryption = new() { Key = Secret };

    private static readonly S3Storage Bucket = new()
    {
        Bucket = "kafka-backups",
        Prefix = "prod",
        Credentials = new S3Credentials { AccessKeyId = Secret, SecretAccessKey = Secret },
    };

    private static readonly VolumeStorage Volume = new() { ClaimName = "backups" };

    public static KafkaBackup Nightly { get; } =
        new()
        {
            Kind = KafkaBackup.KindName,
            Metadata = new ResourceMetadata { Name = "nightly", Namespace = "streaming" },
            Spec = new KafkaBackupSpec
            {
                ClusterRef = new LocalClusterRef { Name = "prod" },
                Storage = new BackupStorage { S3 = Bucket },
            },
        };

    public static KafkaRestore Undo { get; } =
        new()
        {
            Kind = KafkaRestore.KindName,
            Metadata = new ResourceMetadata { Name = "undo", Namespace = "streaming" },
            Spec = new KafkaRestoreSpec
            {
                ClusterRef = new LocalClusterRef { Name = "prod" },
                BackupRef = new ObjectRef { Name = "nightly" },
                Topics = new NameSelection { Include = ["orders.*"] },
            },
        };

    public static IEnumerable<RuleCase> All { get; } =
    [.. StorageCases(), .. PodCases(), .. SelectionCases(), .. ScheduleCases(), .. RestoreCases(), .. ExternalCases()];

    public static KafkaBackup InBucket(Func<S3Storage, S3Storage> change) =>
        Backup(spec => spec with { Storage = new BackupStorage { S3 = change(Bucket) } });

    private static IEnumerable<RuleCase> ExternalCases()
    {
        var legacy = ExternalClusterCases.Legacy;
        var observed = legacy with { Spec = legacy.Spec with { Mode = ManagementMode.Observe } };
        var reference = new LocalClusterRef { Kind = ExternalKafkaCluster.KindName, Name = "legacy" };
        var backup = Backup(spec =>
            spec with
            {
                ClusterRef = reference,
                Drill = new BackupDrill { Interval = "7d" },
            }
        );
        var restore = Restore(spec => spec with { ClusterRef = reference });
        return
        [
            Warns(
                "KB-16",
                Create(backup, observed),
                "spec.drill: no drill runs, because the mode of ExternalKafkaCluster legacy is Observe; set it to "
                    + "Manage, or remove spec.drill",
                Create(backup, legacy)
            ),
            Warns(
                "KB-16",
                Create(backup, Owning("billing.")),
                "spec.drill: no drill runs, because ExternalKafkaCluster legacy does not own the scratch topics; add "
                    + "\"gitopskafka-drill.\" to its spec.ownership.topicPrefixes",
                Create(backup, Owning("gitopskafka-"))
            ),
            Warns(
                "KR-05",
                Create(restore, legacy, Nightly),
                "spec.clusterRef.name: a restore does not lock clients out of an external cluster, so a write during "
                    + "the restore is detected but not prevented; stop the clients of the restored topics first",
                Create(Undo, UserCases.SecuredCluster, Nightly)
            ),
            Warns(
                "KR-07",
                Create(restore, observed, Nightly),
                "spec.clusterRef.name: the restore waits, because the mode of ExternalKafkaCluster legacy is Observe; "
                    + "set it to Manage",
                Create(restore, legacy, Nightly)
            ),
        ];

        ExternalKafkaCluster Owning(string prefix) =>
            legacy with
            {
                Spec = legacy.Spec with { Ownership = new OwnedNames { TopicPrefixes = [prefix] } },
            };
    }

    private static IEnumerable<RuleCase> StorageCases() =>
        [
            Denies(
                "KB-01",
                Create(Backup(spec => spec with { Storage = new BackupStorage() })),
                "spec.storage: Required value: set s3 or volume",
                Create(Nightly)
            ),
            Denies(
                "KB-01",
                Create(FromStorage(new BackupStorage { S3 = Bucket, Volume = Volume })),
                "spec.storage.volume: Forbidden: cannot be set together with s3; remove one of them",
                Create(FromStorage(new BackupStorage { Volume = Volume }))
            ),
            Denies(
                "KB-02",
                Create(InBucket(s3 => s3 with { Bucket = "s3://kafka-backups/prod" })),
                "spec.storage.s3.bucket: Invalid value: must be only the name of the bucket; "
                    + "put the server in endpoint and the path in prefix",
                Create(Nightly)
            ),
            Denies(
                "KB-02",
                Create(OnVolume(Volume with { Path = "../kafka" })),
                "spec.storage.volume.path: Invalid value: must be names separated by single slashes, "
                    + "such as kafka/orders, without . or ..",
                Create(OnVolume(Volume with { Path = "/kafka/prod.v1/" }))
            ),
            Denies(
                "KB-03",
                Create(InBucket(s3 => s3 with { Endpoint = "https://ada:hunter2@s3.example.com" })),
                "spec.storage.s3.endpoint: Forbidden: must not contain credentials or a query; "
                    + "put the access key in a Secret, and set credentials",
                Create(InBucket(s3 => s3 with { Endpoint = "https://s3.example.com:9000" }))
            ),
            Denies(
                "KB-03",
                Create(InBucket(s3 => s3 with { Endpoint = "s3.example.com:9000" })),
                "spec.storage.s3.endpoint: Invalid value: must be a URL such as https://s3.example.com",
                Create(Nightly)
            ),
            Denies(
                "KB-17",
                Create(InBucket(s3 => s3 with { ServerSideEncryption = "AES256", KmsKeyId = "alias/kafka" })),
                "spec.storage.s3.kmsKeyId: Forbidden: cannot be used with AES256; "
                    + "remove it, or set serverSideEncryption to aws:kms",
                Create(InBucket(s3 => s3 with { KmsKeyId = "alias/kafka" }))
            ),
            .. new[]
            {
                Bucket with
                {
                    Endpoint = "https://s3.example.com",
                },
                Bucket with
                {
                    Endpoint = "http://s3.example.com",
                    AllowCleartext = true,
                },
                Bucket with
                {
                    Endpoint = "http://localhost:9000",
                },
            }.Select(allowed =>
                Denies(
                    "KB-18",
                    Create(InBucket(s3 => s3 with { Endpoint = "http://s3.example.com" })),
                    "spec.storage.s3.endpoint: Forbidden: would send the records without TLS; use https://, with ca "
                        + "if the server has a private CA, or accept that with allowCleartext: true",
                    Create(InBucket(_ => allowed))
                )
            ),
            Warns(
                "KB-04",
                Create(InBucket(s3 => s3 with { Credentials = null })),
                "spec.storage.s3.credentials: is not set; set it, or set spec.template.serviceAccountName to an "
                    + "account with a workload identity",
                Create(
                    Backup(spec =>
                        spec with
                        {
                            Storage = new BackupStorage { S3 = Bucket with { Credentials = null } },
                            Template = new PodTemplate { ServiceAccountName = "backup" },
                        }
                    )
                )
            ),
            Denies(
                "KB-05",
                Create(Nightly, Second(InBucket(s3 => s3 with { Prefix = "/prod/" }))),
                "spec.storage: Forbidden: is also the location of KafkaBackup second; use another prefix or path",
                Create(Nightly, Second(InBucket(s3 => s3 with { Prefix = "prod-2" })))
            ),
            Denies(
                "KB-06",
                Create(OnVolume(Volume, shards: 2)),
                "spec.shards: Invalid value: 2: must be 1 for a ReadWriteOnce volume; "
                    + "use s3, or a claim with accessMode: ReadWriteMany",
                Create(OnVolume(Volume with { AccessMode = VolumeAccessMode.ReadWriteMany }, shards: 2))
            ),
            Denies(
                "KB-07",
                Update(
                    Nightly with
                    {
                        Status = new()
                        {
                            LastRecoverablePoint = new()
                            {
                                Checkpoint = 1,
                                Time = DateTimeOffset.UnixEpoch,
                                Hash = "5a1e",
                            },
                        },
                    },
                    Backup(spec => spec with { Encryption = Encryption })
                ),
                "spec.encryption: Forbidden: cannot be added to or removed from a stored backup; "
                    + "also change the prefix or path",
                Update(OnVolume(Volume), Backup(spec => spec with { Encryption = Encryption }))
            ),
            Warns(
                "KB-08",
                Update(Nightly, InBucket(s3 => s3 with { Prefix = "prod-2" })),
                "spec.storage: an empty location starts a new backup; the old backup is kept, and no longer expires",
                Update(Nightly, InBucket(s3 => s3 with { Prefix = "prod/" }))
            ),
        ];

    private static IEnumerable<RuleCase> PodCases() =>
        [
            Denies(
                "KB-09",
                Create(Backup(spec => spec with { Image = "gitopskafka:latest" })),
                "spec.image: Invalid value: \"gitopskafka:latest\": a fixed tag or digest is required",
                Create(Backup(spec => spec with { Image = "gitopskafka:0.1.0" }))
            ),
            Warns(
                "KB-09",
                Create(WithMemory("128Mi")),
                "spec.resources.limits.memory: the pods may run out of memory; use at least 256Mi",
                Create(WithMemory("256Mi"))
            ),
            Denies(
                "KB-10",
                Create(Restore(spec => spec with { MaxBytesPerSecond = Quantity.Parse("50m") })),
                "spec.maxBytesPerSecond: Invalid value: \"50m\": must be at least 1Ki; "
                    + "use a suffix as in 50Mi, or omit the field for no limit",
                Create(Restore(spec => spec with { MaxBytesPerSecond = Quantity.Parse("50Mi") }))
            ),
        ];

    private static IEnumerable<RuleCase> SelectionCases() =>
        [
            Denies(
                "KB-11",
                Create(Including("^orders")),
                $"spec.topics.include[0]: Invalid value: \"^orders\": cannot match a topic name; {NoRegex}",
                Create(Including("orders.*"))
            ),
            Denies(
                "KB-11",
                Create(Including(".*")),
                $"spec.topics.include[0]: Invalid value: \".*\": matches only names that start with a dot; {NoRegex}",
                Create(Including("*"))
            ),
            Denies(
                "KB-11",
                Create(Including("__remote_log_metadata")),
                "spec.topics.include[0]: Invalid value: \"__remote_log_metadata\": is an internal topic of Kafka, "
                    + "which is never copied; spec.groups selects consumer offsets",
                Create(Including("remote_log_metadata"))
            ),
            Denies(
                "KB-11",
                Create(Including("__consumer_offsets")),
                "spec.topics.include[0]: Invalid value: \"__consumer_offsets\": is an internal topic of Kafka, "
                    + "which is never copied; spec.groups selects consumer offsets",
                Create(Including("_schemas"))
            ),
            Denies(
                "KB-11",
                Create(Restore(spec => spec with { Topics = new NameSelection { Exclude = ["*"] } })),
                "spec.topics.exclude[0]: Invalid value: \"*\": excludes every topic; "
                    + "remove it, and list the topics under include",
                Create(Restore(spec => spec with { Groups = new NameSelection { Exclude = ["*"] } }))
            ),
            Warns(
                "KB-11",
                Create(Backup(spec => spec with { Groups = new NameSelection { Include = ["a|b"] } })),
                $"spec.groups.include[0]: is matched literally; {NoRegex}",
                Create(Backup(spec => spec with { Groups = new NameSelection { Include = ["team a/*"] } }))
            ),
        ];

    private static IEnumerable<RuleCase> ScheduleCases() =>
        [
            Denies(
                "KB-12",
                Create(Every("4s")),
                "spec.interval: Invalid value: \"4s\": must be from 5s to 1d",
                Create(Every("5s"))
            ),
            Denies(
                "KB-12",
                Create(Every("1d1s")),
                "spec.interval: Invalid value: \"1d1s\": must be from 5s to 1d",
                Create(Every("24h"))
            ),
            Denies(
                "KB-12",
                Create(Backup(spec => spec with { Drill = new BackupDrill { Interval = "59s" } })),
                "spec.drill.interval: Invalid value: \"59s\": must be at least 1m",
                Create(Backup(spec => spec with { Drill = new BackupDrill { Interval = "1m" } }))
            ),
            Denies(
                "KB-13",
                Create(Every("1h", retention: "6m")),
                "spec.retention: Invalid value: \"6m\": must be at least spec.interval 1h; "
                    + "note that m means minutes, and d means days",
                Create(Every("1h", retention: "60m"))
            ),
            Warns(
                "KB-14",
                Create(Every("1h"), Prod, Orders.WithTopicName("clicks").Set(("retention.ms", "3600000"))),
                "spec.interval: topic clicks keeps records for only 1h, so the backup may get gaps; "
                    + "shorten the interval, raise the retention or exclude the topic",
                Create(Every("30m"), Prod, Orders.WithTopicName("clicks").Set(("retention.ms", "3600000")))
            ),
            Warns(
                "KB-14",
                Create(Every("1d"), Prod, Orders.WithTopicName("stock").Set(("cleanup.policy", "compact"))),
                "spec.interval: topic stock keeps records for only 1d, so the backup may get gaps; "
                    + "shorten the interval, raise the retention or exclude the topic",
                Create(Every("12h"), Prod, Orders.WithTopicName("stock").Set(("cleanup.policy", "compact")))
            ),
            Warns(
                "KB-15",
                Update(Nightly, Every("1m", retention: "7d")),
                "spec.retention: checkpoints older than 7d will be deleted from the store",
                Update(Every("1m", retention: "7d"), Every("1m", retention: "30d"))
            ),
        ];

    private static IEnumerable<RuleCase> RestoreCases() =>
        [
            Denies(
                "KR-01",
                Create(Restore(spec => spec with { BackupRef = null })),
                "spec.backupRef: Required value: name a KafkaBackup, or set spec.storage",
                Create(Undo)
            ),
            Denies(
                "KR-01",
                Create(Restore(spec => spec with { Storage = Nightly.Spec.Storage })),
                "spec.storage: Forbidden: cannot be set together with spec.backupRef; remove one of them",
                Create(FromStorage(Nightly.Spec.Storage))
            ),
            Denies(
                "KR-01",
                Create(Restore(spec => spec with { Encryption = Encryption })),
                "spec.encryption: Forbidden: the key of the KafkaBackup is used; remove this field",
                Create(Undo)
            ),
            Denies(
                "KR-02",
                Update(Undo, Restore(spec => spec with { Topics = new NameSelection { Include = ["payments"] } })),
                $"spec.topics: {Immutable}",
                Update(Undo, Restore(spec => spec with { ActiveGroups = ActiveGroups.RemoveMembers }))
            ),
            Denies(
                "KR-02",
                Update(FromStorage(Nightly.Spec.Storage), FromStorage(new() { S3 = Bucket with { Prefix = "dev" } })),
                $"spec.storage: {Immutable}",
                Update(
                    FromStorage(Nightly.Spec.Storage),
                    FromStorage(new() { S3 = Bucket with { Endpoint = "https://s3.example.com", Ca = Secret } })
                )
            ),
            Denies(
                "KR-03",
                Create(
                    Restore(spec =>
                        spec with
                        {
                            Point = new() { Checkpoint = 7, Commit = "69f74e14" },
                        }
                    )
                ),
                "spec.point: Forbidden: set only one of time, checkpoint and commit",
                Create(Restore(spec => spec with { Point = new() { Checkpoint = 7 } }))
            ),
            Denies(
                "KR-04",
                Create(Renaming(("orders.*", "restored"))),
                "spec.rename[0].to: Invalid value: \"restored\": must have an asterisk if from has one, "
                    + "and none otherwise",
                Create(Renaming(("orders.*", "restored.*")))
            ),
            Denies(
                "KR-04",
                Create(Renaming(("*.*", "restored.*"))),
                "spec.rename[0].from: Invalid value: \"*.*\": must consist of letters, digits, '.', '_' and '-', "
                    + "with at most one asterisk",
                Create(Renaming(("*", "restored.*")))
            ),
            Denies(
                "KR-04",
                Create(Renaming(("orders.v1", "orders"), ("orders.v2", "orders"))),
                "spec.rename[1].to: Duplicate value: \"orders\": two topics could get the same name",
                Create(Renaming(("orders.v1", "orders"), ("orders.v2", "orders-2")))
            ),
            Denies(
                "KR-04",
                Create(Renaming(("*", "gitopskafka-drill.*"))),
                "spec.rename[0].to: Invalid value: \"gitopskafka-drill.*\": is reserved for Kafka or for drills; "
                    + "choose another name",
                Create(Undo)
            ),
            Warns(
                "KR-05",
                Create(Undo, Prod, Nightly),
                "spec.clusterRef.name: KafkaCluster prod has no authorization, so a write during the restore is "
                    + "detected but not prevented; stop the clients of the restored topics first",
                Create(Undo, UserCases.SecuredCluster, Nightly)
            ),
            Warns(
                "KR-06",
                Create(Restore(spec => spec with { Topics = new NameSelection() }), Prod, Nightly),
                "spec.topics: selects every topic of the backed-up cluster, but only missing or empty topics can be "
                    + "restored; set topics.include or rename",
                Create(Undo, Prod, Nightly)
            ),
        ];

    private static KafkaBackup Backup(Func<KafkaBackupSpec, KafkaBackupSpec> change) =>
        Nightly with
        {
            Spec = change(Nightly.Spec),
        };

    private static KafkaRestore Restore(Func<KafkaRestoreSpec, KafkaRestoreSpec> change) =>
        Undo with
        {
            Spec = change(Undo.Spec),
        };

    private static KafkaBackup Second(KafkaBackup backup) =>
        backup with
        {
            Metadata = backup.Metadata with { Name = "second" },
        };

    private static KafkaBackup OnVolume(VolumeStorage volume, int shards = 1) =>
        Backup(spec =>
            spec with
            {
                Storage = new BackupStorage { Volume = volume },
                Shards = shards,
            }
        );

    private static KafkaBackup WithMemory(string limit) =>
        Backup(spec => spec with { Resources = new() { Limits = new() { Memory = Quantity.Parse(limit) } } });

    private static KafkaBackup Including(string pattern) =>
        Backup(spec => spec with { Topics = new NameSelection { Include = [pattern] } });

    private static KafkaBackup Every(string interval, string? retention = null) =>
        Backup(spec => spec with { Interval = interval, Retention = retention });

    private static KafkaRestore FromStorage(BackupStorage storage) =>
        Restore(spec => spec with { BackupRef = null, Storage = storage });

    private static KafkaRestore Renaming(params (string From, string To)[] renames) =>
        Restore(spec =>
            spec with
            {
                Rename = [.. renames.Select(rename => new TopicRename { From = rename.From, To = rename.To })],
            }
        );
}
