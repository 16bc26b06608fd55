using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Mirrors;

/// <summary>The status of a <see cref="KafkaMirror"/>. Immutable.</summary>
public sealed record KafkaMirrorStatus : ResourceStatus
{
    [Description("State of the connector that copies records, such as RUNNING or FAILED.")]
    public string? State { get; init; }

    [Description("The two connectors in Kafka Connect.")]
    public IReadOnlyList<MirrorConnectorStatus> Connectors { get; init; } = [];

    [Description("Number of consecutive restarts after a failure.")]
    public int Restarts { get; init; }

    [Description("Only earlier releases wrote it. A worker converts it to a KafkaOperation, and removes it.")]
    public string? RestartedFor { get; init; }

    [Description("The generated Secret with the connection settings of both clusters.")]
    public MirrorConnection? Connection { get; init; }

    [Description("Why the generated Secret cannot be updated. The connectors keep their previous settings.")]
    public string? ConnectionError { get; init; }

    [Description(
        "Number of offsets in the source that have not been copied yet. Absent while it is unknown. It is "
            + "updated every 5 seconds, and includes new partitions within a minute. Transaction markers and aborted "
            + "records count only while a partition receives records."
    )]
    public long? Lag { get; init; }

    [Description("Sum of the source offsets up to which all partitions have been copied.")]
    public long? Position { get; init; }

    [Description("Since when records have been waiting without a change of the position.")]
    public DateTimeOffset? WaitingSince { get; init; }

    [Description(
        "The minute in which the last measurement of the lag began. It does not advance while no worker runs."
    )]
    public DateTimeOffset? CheckedAt { get; init; }

    [Description("Number of gaps that have not been accepted. Absent if there are none.")]
    public int? GapCount { get; init; }

    [Description(
        "Up to 100 ranges of source offsets that were not copied, or may not have been copied. Records that were "
            + "removed before the mirror started are no gap. A single record that is removed before the first check is "
            + "missed, because it looks like a transaction marker."
    )]
    public IReadOnlyList<MirrorGap> Gaps { get; init; } = [];

    [Description(
        "The result that an approval must name to accept all current gaps. It changes "
            + "whenever a gap appears or grows."
    )]
    public string? GapsId { get; init; }

    [Description("The 20 topics with the highest lag.")]
    public IReadOnlyList<MirroredTopic> Topics { get; init; } = [];

    [Description("Up to 100 consumer groups, starting with those that are not synced.")]
    public IReadOnlyList<MirroredGroup> Groups { get; init; } = [];
}

public sealed record MirrorConnectorStatus
{
    [ListKey, Required, Description("Name of the connector in Kafka Connect.")]
    public string Name { get; init; } = "";

    [Description("Connector state that Kafka Connect reports.")]
    public string State { get; init; } = "";

    [Description("Status of each task of the connector.")]
    public IReadOnlyList<ConnectorTask> Tasks { get; init; } = [];
}

/// <summary>Everything that the connector configuration needs besides the spec. It contains no credentials.</summary>
public sealed record MirrorConnection
{
    [Description("Changes whenever the content of the Secret changes, which restarts the connectors.")]
    public string Revision { get; init; } = "";

    [Description("Names of the connector settings whose values are in the Secret.")]
    public IReadOnlyList<string> Settings { get; init; } = [];

    [Description("ID of the source cluster, to which the stored positions belong.")]
    public string? SourceClusterId { get; init; }

    [Description("Name of the target KafkaCluster.")]
    public string Target { get; init; } = "";

    [Description("The storage topics of the KafkaConnect, which are never copied.")]
    public IReadOnlyList<string> StorageTopics { get; init; } = [];

    [Description(
        "Version of the connector defaults with which the mirror was created. Absent for version 1. With that "
            + "version, set producer.override.compression.type and use.defaults.from yourself."
    )]
    public int? DefaultsVersion { get; init; }

    [Description(
        "Whether new topics get the source's default values, unless spec.config sets use.defaults.from. It is "
            + "false if the target's spec.config had its own default for a copied setting when the mirror was created."
    )]
    public bool? CopiesTopicDefaults { get; init; }
}

public sealed record MirroredTopic
{
    [ListKey, Required, Description("Name of the topic in the source.")]
    public string Name { get; init; } = "";

    [Description("Number of offsets that have not been copied yet.")]
    public long Lag { get; init; }
}

public sealed record MirroredGroup
{
    [ListKey, Required, Description("ID of the consumer group.")]
    public string Name { get; init; } = "";

    [Description("Whether the target has an offset that skips no record for every partition that the group has read.")]
    public bool Synced { get; init; }

    [Description(
        "GroupAheadInTarget or GroupTypeUnsupported, if that is why the group is not synced. In a transactional "
            + "or compacted topic, a lagging group is GroupAheadInTarget until its records are counted. A rewind can "
            + "stay hidden until the lag is 0, or if the target has additional records."
    )]
    public string? Reason { get; init; }

    [Description("Estimated number of records that the group would read again if it moved to the target now.")]
    public long? Duplicates { get; init; }

    [Description("Whether the group has members in the target. MirrorMaker does not set its offsets in that case.")]
    public bool ActiveInTarget { get; init; }
}
