using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.ExternalClusters;

namespace GitOpsKafka.Core.Kinds.Mirrors;

/// <summary>
/// MirrorMaker 2 on the workers of a KafkaConnect. Immutable. Source:
/// https://kafka.apache.org/documentation/#georeplication.
/// </summary>
[Description("Copies topics and consumer group offsets from another Kafka cluster with MirrorMaker 2.")]
public sealed record KafkaMirror : Resource
{
    public const string KindName = "KafkaMirror";

    [Required]
    public KafkaMirrorSpec Spec { get; init; } = new();

    public KafkaMirrorStatus? Status { get; init; }

    /// <summary>The key of the KafkaConnect that runs the connectors. Its cluster is the target.</summary>
    public ResourceKey ConnectKey => ResourceKey.Of(KafkaConnect.KindName, Metadata.Namespace, Spec.ConnectRef.Name);

    public ResourceKey SourceKey =>
        ResourceKey.Of(Spec.SourceRef.Kind ?? KafkaCluster.KindName, Metadata.Namespace, Spec.SourceRef.Name);

    /// <summary>The name of the source in MirrorMaker, which reads a dot as the end of an alias.</summary>
    public string SourceAlias => Spec.SourceAlias ?? Spec.SourceRef.Name.Replace('.', '-');
}

public sealed record KafkaMirrorSpec
{
    [Required]
    [Description("The KafkaConnect whose workers run MirrorMaker. Its KafkaCluster is the target. Immutable.")]
    public ObjectRef ConnectRef { get; init; } = new();

    [Required]
    [Description(
        "The cluster to copy from. The mirror never writes to it. GitOpsKafka checks the ID of an external "
            + "cluster, but MirrorMaker does not check it again when it reconnects. Immutable."
    )]
    public LocalClusterRef SourceRef { get; init; } = new();

    [Description(
        "The KafkaUser that reads from a source of the kind KafkaCluster. If omitted, that cluster needs an internal "
            + "listener without authentication."
    )]
    public ObjectRef? SourceUserRef { get; init; }

    [MaxLength(63), RegularExpression("^[A-Za-z0-9][A-Za-z0-9_-]*$", ErrorMessage = "must be a name such as eu-west")]
    [Description(
        "Name of the source in MirrorMaker's internal topics and in prefixed topic names. Defaults to the name of the "
            + "source, with dashes for dots. Immutable."
    )]
    public string? SourceAlias { get; init; }

    [Required]
    [Description(
        "The topics to copy. The include list must not be empty. Internal topics are never copied. To copy "
            + "`_schemas`, `_confluent*`, `_redpanda*` or `gitopskafka.changes`, include exactly that entry. Workers "
            + "with Kafka 3.9 skip names that end in .internal or -internal, and always copy the topic heartbeats."
    )]
    public NameSelection Topics { get; init; } = new();

    [Description(
        "The consumer groups whose offsets are translated and set in the target. Defaults to all groups. "
            + "MirrorMaker cannot copy a group whose ID contains a comma."
    )]
    public NameSelection Groups { get; init; } = new();

    [DefaultValue(MirrorNaming.Identity)]
    [Description(
        "Identity keeps the topic names. Prefixed adds the source alias, as in legacy.orders. A topic whose name "
            + "ends in heartbeats always gets the prefix. Immutable."
    )]
    public MirrorNaming Naming { get; init; }

    [Range(1, 100)]
    [Description(
        "Replication factor of the topics that MirrorMaker creates. Defaults to the target's "
            + "default.replication.factor."
    )]
    public int? ReplicationFactor { get; init; }

    [DefaultValue(1), Range(1, 10_000), Description("Maximum number of tasks that copy records.")]
    public int TasksMax { get; init; } = 1;

    [DefaultValue(ConnectorState.Running)]
    [Description("Desired state: running, paused (tasks are suspended) or stopped (tasks are shut down).")]
    public ConnectorState State { get; init; }

    [MaxLength(64)]
    [Description(
        "MirrorMaker's intervals and client tuning. Rule MR-04 lists the supported keys. By default, topics and "
            + "groups are refreshed every 60 seconds, group offsets are synced every 10 seconds, and records are "
            + "compressed with lz4."
    )]
    public IReadOnlyDictionary<string, ConfigValue> Config { get; init; } = new Dictionary<string, ConfigValue>();

    [DefaultValue(false), Description("If true, the mirror cannot be deleted.")]
    public bool DeletionProtection { get; init; }
}

/// <summary>How a copied topic is named in the target.</summary>
public enum MirrorNaming
{
    Identity,
    Prefixed,
}
