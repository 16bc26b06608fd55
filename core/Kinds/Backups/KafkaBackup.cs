using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Core.Kinds.Backups;

/// <summary>A continuous backup of a Kafka cluster. Immutable.</summary>
[Description("A continuous backup of a Kafka cluster's topics, consumer group offsets, ACLs, quotas and schemas.")]
public sealed record KafkaBackup : Resource
{
    public const string KindName = "KafkaBackup";

    [Required]
    public KafkaBackupSpec Spec { get; init; } = new();

    public KafkaBackupStatus? Status { get; init; }
}

public sealed record KafkaBackupSpec : BackupPods
{
    [Description(
        "The topics to back up. Defaults to all topics except Kafka's internal topics. "
            + "The topics of the cluster's SchemaRegistries are always included."
    )]
    public NameSelection Topics { get; init; } = new();

    [Description("The consumer groups whose offsets are backed up. Defaults to all groups.")]
    public NameSelection Groups { get; init; } = new();

    [
        Required,
        Description("Where the backup is stored. Set either s3 or volume. Deleting the resource keeps the data.")
    ]
    public BackupStorage Storage { get; init; } = new();

    [DefaultValue("1m"), MinLength(2), MaxLength(32), Duration]
    [Description("Time between checkpoints, from 5s to 1d. A restore can lose the records of one interval.")]
    public string Interval { get; init; } = "1m";

    [MinLength(2), MaxLength(32), Duration]
    [Description(
        "How long a checkpoint stays recoverable, such as 30d. If omitted, nothing expires. Records that Kafka "
            + "still had at the oldest checkpoint are kept, and compacted topics are copied again once per period. "
            + "Expiry pauses while a restore is unfinished or the backup fails."
    )]
    public string? Retention { get; init; }

    [DefaultValue(BackupCompression.Zstd)]
    [Description(
        "Compression of the records that their producers did not compress: zstd or none. The compression of the "
            + "producers is always kept."
    )]
    public BackupCompression Compression { get; init; }

    [Description(
        "Encrypts the backup before it is stored. It can be added, changed or removed only with a new location."
    )]
    public BackupEncryption? Encryption { get; init; }

    [DefaultValue(1), Range(1, 64)]
    [Description("Number of pods that share the partitions, from 1 to 64. You can change it at any time.")]
    public int Shards { get; init; } = 1;

    [Description(
        "Schedules trial restores into scratch topics of the same cluster. Disabled by default. An external "
            + "cluster must be in Manage mode, own the prefix `gitopskafka-drill.`, and grant Create, Write, Read, "
            + "DescribeConfigs and Delete on it. The scratch topics are deleted even without allowDeletion."
    )]
    public BackupDrill? Drill { get; init; }

    [DefaultValue(false), Description("If true, the pods are stopped. Nothing is backed up, and nothing expires.")]
    public bool Suspend { get; init; }

    [DefaultValue(false), Description("If true, the resource cannot be deleted.")]
    public bool DeletionProtection { get; init; }
}

public enum BackupCompression
{
    [JsonStringEnumMemberName("zstd")]
    Zstd,

    [JsonStringEnumMemberName("none")]
    None,
}

public sealed record BackupDrill
{
    [Required, MinLength(2), MaxLength(32), Duration]
    [Description("Time from the end of one drill to the start of the next, such as 7d. At least 1m.")]
    public string Interval { get; init; } = "";

    [Description(
        "The topics to restore. Defaults to all topics in the backup. The brokers need disk space for a copy."
    )]
    public NameSelection Topics { get; init; } = new();
}

public sealed record KafkaBackupStatus : BackupPodsStatus
{
    [Description("The oldest checkpoint that can be restored.")]
    public RecoveryPoint? FirstRecoverablePoint { get; init; }

    [Description("The newest checkpoint that can be restored.")]
    public RecoveryPoint? LastRecoverablePoint { get; init; }

    [Description("Number of topics that are backed up.")]
    public int? Topics { get; init; }

    [Description("Number of partitions that are backed up.")]
    public int? Partitions { get; init; }

    [Description("Number of offsets that were in Kafka but not in the backup at the last check.")]
    public long? LagRecords { get; init; }

    [Description("Number of offset ranges that Kafka deleted before they were backed up, within the retention period.")]
    public int? GapCount { get; init; }

    [Description("The latest gaps, at most 20.")]
    public IReadOnlyList<BackupGap> Gaps { get; init; } = [];

    [Description(
        "Number of offset ranges in which the newest recovery point is damaged or differs from Kafka. Each "
            + "defect makes the condition RecoveryPointHealthy false. So do ten failed samples in a row and, for at "
            + "most an hour, a damaged object that costs no record."
    )]
    public int? DefectCount { get; init; }

    [Description("The oldest of those ranges, at most 20. The backup copies their partitions again.")]
    public IReadOnlyList<BackupDefect> Defects { get; init; } = [];

    [Description(
        "The value of spec.retention while it waits for an approval, because it would delete checkpoints that an "
            + "earlier KafkaBackup has kept in the store. The earlier retention applies until then."
    )]
    public string? UnapprovedRetention { get; init; }

    [Description("The result of the last drill.")]
    public DrillStatus? LastDrill { get; init; }
}

public sealed record DrillStatus
{
    [Required, Description("Whether the restored records matched the backup, and the backup matched Kafka.")]
    public bool Succeeded { get; init; }

    [Required, Description("Time when the drill ended.")]
    public DateTimeOffset FinishedAt { get; init; }

    [Description("Sequence number of the restored checkpoint.")]
    public long? Checkpoint { get; init; }

    [Required]
    [Description(
        "The measured recovery time in milliseconds, including the verification. It excludes the comparison of "
            + "the backup with Kafka."
    )]
    public long DurationMs { get; init; }

    [Required, Description("Number of restored records.")]
    public long Records { get; init; }

    [Required, Description("Number of restored bytes.")]
    public long Bytes { get; init; }

    [Description("Number of records that Kafka still had and that were equal to those in the backup.")]
    public long? ComparedRecords { get; init; }

    [Description("Why the drill failed.")]
    public string? Message { get; init; }
}
