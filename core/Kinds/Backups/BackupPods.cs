using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Core.Kinds.ExternalClusters;

namespace GitOpsKafka.Core.Kinds.Backups;

/// <summary>
/// The spec fields that a <see cref="KafkaBackup"/> and a <see cref="KafkaRestore"/> share. Immutable.
/// </summary>
public abstract record BackupPods
{
    [Required]
    [Description(
        "The cluster to connect to, in the same namespace. For an external cluster, the pods reread its Secrets "
            + "and check its ID for each connection. A change of its connection, mode or ownership restarts them. "
            + "Immutable."
    )]
    public LocalClusterRef ClusterRef { get; init; } = new();

    [MaxLength(32)]
    [Description(
        "Limit on the record bytes per second, for example 50Mi. Unlimited by default. The shards of a backup "
            + "share the limit, and its samples add a tenth."
    )]
    public Quantity? MaxBytesPerSecond { get; init; }

    [MinLength(1), MaxLength(512)]
    [Description(
        "GitOpsKafka image with a fixed tag or digest. Defaults to the image of the worker. With that default, "
            + "an upgrade of GitOpsKafka restarts the pods."
    )]
    public string? Image { get; init; }

    [Description(
        "CPU and memory requests and limits of each pod. "
            + "If omitted, a pod requests 100m CPU and 256Mi memory, and is limited to 512Mi memory."
    )]
    public ComputeResources? Resources { get; init; }

    [Description(
        "Customizes the pods. For cloud workload identity, set serviceAccountName and omit the S3 credentials."
    )]
    public PodTemplate? Template { get; init; }

    [Description("Exempts fields of the generated Kubernetes objects from drift detection.")]
    public DriftDetection? DriftDetection { get; init; }
}

/// <summary>The status fields that a <see cref="KafkaBackup"/> and a <see cref="KafkaRestore"/> share.</summary>
public abstract record BackupPodsStatus : ResourceStatus
{
    [Description("The image of the worker, which the pods run unless spec.image is set.")]
    public WorkerImage? WorkerImage { get; init; }
}

public sealed record RecoveryPoint
{
    [Required, Description("Sequence number of the checkpoint.")]
    public long Checkpoint { get; init; }

    [Required, Description("Time of the checkpoint. It covers the records that were committed before this time.")]
    public DateTimeOffset Time { get; init; }

    [Required, Description("SHA-256 hash of the stored checkpoint.")]
    public string Hash { get; init; } = "";

    [Description(
        "The Git commit that was active at that time. It comes from the source of the KafkaBackup or else of its "
            + "cluster, and may not have been applied completely."
    )]
    public string? Commit { get; init; }
}
