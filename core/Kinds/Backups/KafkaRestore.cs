using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Core.Kinds.Backups;

/// <summary>A restore from a backup, which runs once. Immutable.</summary>
[Description("A restore of topics and consumer group offsets from a backup. It runs once.")]
public sealed record KafkaRestore : Resource
{
    public const string KindName = "KafkaRestore";

    [Required]
    public KafkaRestoreSpec Spec { get; init; } = new();

    public KafkaRestoreStatus? Status { get; init; }

    /// <summary>Whether the status records that the restore has completed or failed.</summary>
    public bool IsFinished => Status?.Phase is RestorePhase.Completed or RestorePhase.Failed;

    /// <summary>
    /// Whether the pod must exist. A restore that failed after it had begun keeps its pod until it is canceled, because
    /// only the pod can remove the fence and revert the temporary topic configuration.
    /// </summary>
    public bool NeedsPod =>
        !IsFinished
        || Status is { Fenced: true }
        || Status is { Point: not null, Failure.Reason: not (null or BackupReasons.RestoreCanceled) };
}

public sealed record KafkaRestoreSpec : BackupPods
{
    [Description(
        "The KafkaBackup to restore from, in the same namespace. Set either backupRef or storage. "
            + "Its image and its pod template are the defaults of the restore. Immutable."
    )]
    public ObjectRef? BackupRef { get; init; }

    [Description("The location of a backup that has no KafkaBackup in this namespace. Set either s3 or volume.")]
    public BackupStorage? Storage { get; init; }

    [Description("The key of the backup in storage, if that backup is encrypted.")]
    public BackupEncryption? Encryption { get; init; }

    [Description(
        "Where the restore records its progress, if the store of the backup is full or read-only. Set either s3 "
            + "or volume. It can be added at any time, but not moved after the restore has started. Use one location "
            + "for all restores of a backup, so that they recognize each other's locks. A restore with this field "
            + "cannot pause the expiry of the backup, so choose a recent checkpoint or suspend the backup."
    )]
    public BackupStorage? Journal { get; init; }

    [Description(
        "The checkpoint to restore. Set at most one field. "
            + "If omitted, the last checkpoint is restored. A topic that was deleted before it is restored only if "
            + "topics.include has its exact name. Immutable."
    )]
    public RestorePoint? Point { get; init; }

    [Description(
        "The topics to restore, by their names in the backup. Defaults to all topics. A new topic gets the "
            + "replication factor and the overrides from the backup, and an existing empty topic keeps its own. With "
            + "too few brokers, the restore lowers the factor and min.insync.replicas, and warns. Immutable."
    )]
    public NameSelection Topics { get; init; } = new();

    [MaxLength(256)]
    [Description(
        "New names for restored topics. The first matching entry applies. The offsets in the renamed topics are "
            + "committed to the same groups. Immutable."
    )]
    public IReadOnlyList<TopicRename> Rename { get; init; } = [];

    [Description(
        "The consumer groups whose offsets in the restored topics are set. Defaults to all groups. Each group "
            + "also gets the configuration values that it lacks. A group that reads no topic of the backup is restored "
            + "only with all topics or with groups.include, and never on an external cluster. Immutable."
    )]
    public NameSelection Groups { get; init; } = new();

    [DefaultValue(ActiveGroups.Wait)]
    [Description(
        "What to do about a consumer group that has members. Wait waits until its consumers have stopped. "
            + "RemoveMembers removes them from the group, and sets the offsets before they rejoin. That rebalances the "
            + "whole group. The members of share groups and streams groups cannot be removed."
    )]
    public ActiveGroups ActiveGroups { get; init; }

    [DefaultValue(false)]
    [Description(
        "If true, all backed-up ACLs are created, whichever topics are selected. No ACL is removed. On an "
            + "external cluster, this needs Describe and Alter on the cluster, and fails while lockoutCheck is true. "
            + "It omits users outside the ownership, and ACLs that deny access to GitOpsKafka. Immutable."
    )]
    public bool Acls { get; init; }

    [DefaultValue(false)]
    [Description(
        "If true, the backed-up quotas are set. On an external cluster, this needs AlterConfigs on the cluster, "
            + "and omits users outside the ownership. The restore fails if the backup could not read the quotas. "
            + "Immutable."
    )]
    public bool Quotas { get; init; }

    [DefaultValue(true)]
    [Description(
        "If true, a schema topic that is missing or empty is restored first. "
            + "If it has records, its schema IDs must match the backup. Immutable."
    )]
    public bool Schemas { get; init; } = true;

    [Description(
        "If true, the restore runs although the retention or the cleanup policy of a target topic would delete "
            + "restored records. Otherwise it waits with the reason RecordsWouldBeLost, and writes nothing. The check "
            + "ignores delete.retention.ms and segment.index.bytes. Batches that are compressed again can grow by 5%, "
            + "so leave room in retention.bytes."
    )]
    public bool? AcceptRecordLoss { get; init; }

    [AllowedValues("gzip", "snappy", "lz4", "zstd")]
    [Description(
        "Codec with which the brokers compress the restored records: gzip, snappy, lz4 or zstd. If omitted, "
            + "records keep their codec unless the topic's compression.type names another. Records that were copied in "
            + "backup format 1 have no codec."
    )]
    public string? Compression { get; init; }
}

public sealed record KafkaRestoreStatus : BackupPodsStatus
{
    [Description("Current step: Pending, Restoring, Verifying, Committing, Completed or Failed.")]
    public RestorePhase? Phase { get; init; }

    [Description(
        "Whether an earlier resource with the same name and spec had completed the restore, "
            + "so that nothing was written."
    )]
    public bool? WasAlreadyCompleted { get; init; }

    [Description("The location that spec.backupRef had when the restore was created. The restore keeps reading it.")]
    public RestoreSource? Source { get; init; }

    [Description("The newest checkpoint that is restored.")]
    public RecoveryPoint? Point { get; init; }

    [Description("Number of topics that are restored.")]
    public int? Topics { get; init; }

    [Description("Number of records to restore.")]
    public long? TotalRecords { get; init; }

    [Description("Number of bytes to restore.")]
    public long? TotalBytes { get; init; }

    [Description("Number of records that have been restored.")]
    public long? RestoredRecords { get; init; }

    [Description("Share of the records that have been restored, such as 40%.")]
    public string? Progress { get; init; }

    [Description("Number of consumer groups whose offsets have been set.")]
    public int? Groups { get; init; }

    [Description("Whether the restore's ACLs deny clients access to the topics. Deleting the resource removes them.")]
    public bool? Fenced { get; init; }

    [Description("Time when the restore started.")]
    public DateTimeOffset? StartedAt { get; init; }

    [Description("Time when the restore ended.")]
    public DateTimeOffset? FinishedAt { get; init; }

    [Description("Why the restore failed.")]
    public JobFault? Failure { get; init; }

    [Description(
        "The first 100 ranges of offsets that are not restored, because the backup lacks them. A group whose "
            + "next record is missing continues after the range."
    )]
    public IReadOnlyList<MissingRange>? Missing { get; init; }

    [Description("Number of all ranges that are not restored. Absent if there is none.")]
    public int? MissingRanges { get; init; }

    [Description("The first 1,000 topics in the cluster that match the selection, but that were not restored.")]
    public IReadOnlyList<string>? UntouchedTopics { get; init; }

    [Description("Notes about the result, such as gaps in the backup.")]
    public IReadOnlyList<string> Warnings { get; init; } = [];
}
