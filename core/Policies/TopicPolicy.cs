using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Core.Policies;

/// <summary>The requirements of a policy for topics. Immutable.</summary>
public sealed record TopicPolicy
{
    [Description("The topics that these requirements apply to. Defaults to all topics.")]
    public NameSelection? Select { get; init; }

    [MinLength(1), MaxLength(512)]
    [Description(
        "Regular expression that the whole name of a topic must match. It cannot have lookarounds or backreferences."
    )]
    public string? NamePattern { get; init; }

    [Description("Allowed numbers of partitions.")]
    public ValueRange? Partitions { get; init; }

    [Description("Allowed replication factors.")]
    public ValueRange? ReplicationFactor { get; init; }

    [MaxLength(64), Description("Allowed effective values by topic configuration key.")]
    public IReadOnlyDictionary<string, ValueRange>? Config { get; init; }

    [DefaultValue(false)]
    [Description(
        "If true, a KafkaBackup that is not suspended must select each topic. Keep the backup in the same "
            + "repository as the cluster."
    )]
    public bool RequireBackup { get; init; }

    [Description("Maximum total of retention.bytes and segment.bytes over all replicas, such as 500Gi.")]
    public ConfigValue? StorageBudget { get; init; }
}

/// <summary>The values that a policy allows for one field or configuration key. Immutable.</summary>
public sealed record ValueRange
{
    [Description("The minimum, such as 3, 1h or 10Gi.")]
    public ConfigValue? Min { get; init; }

    [Description("The maximum, such as 48 or 30d.")]
    public ConfigValue? Max { get; init; }

    [MinLength(1), MaxLength(64), Description("The only allowed values.")]
    public IReadOnlyList<ConfigValue>? Values { get; init; }
}
