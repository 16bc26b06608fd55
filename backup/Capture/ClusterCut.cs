using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol.Users;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Capture;

/// <summary>The state of the cluster up to which one round copies. Immutable.</summary>
/// <param name="Time">When the reading began. Every record that was committed before is within the cut.</param>
/// <param name="Topics">The selected topics, sorted by name.</param>
/// <param name="Acls">Null if the cluster has no authorizer.</param>
internal sealed record ClusterCut(
    DateTimeOffset Time,
    string ClusterId,
    IReadOnlyList<TopicCut> Topics,
    GroupCut Groups,
    IReadOnlyList<LiveAcl>? Acls,
    IReadOnlyList<LiveQuota> Quotas
)
{
    /// <summary>See <see cref="Checkpoint.Unreadable"/>. Empty if ACLs and quotas were read.</summary>
    public IReadOnlyList<string> Unreadable { get; init; } = [];

    /// <summary>The included patterns for which <see cref="Topics"/> may be incomplete.</summary>
    public IReadOnlyList<string> HiddenPatterns { get; init; } = [];

    /// <summary>The topics that are selected by name or declared, and that Kafka denies to describe. Sorted.</summary>
    public IReadOnlyList<string> HiddenTopics { get; init; } = [];

    public IEnumerable<PartitionCut> Partitions => Topics.SelectMany(topic => topic.Partitions);
}

/// <summary>A topic in a <see cref="ClusterCut"/>. Immutable.</summary>
/// <param name="Partitions">The partitions, sorted by number from 0.</param>
internal sealed record TopicCut(
    LiveTopic Live,
    TopicConfiguration Configuration,
    bool IsSchemaTopic,
    IReadOnlyList<PartitionCut> Partitions
);

/// <summary>The offsets of a partition in a <see cref="ClusterCut"/>. Immutable.</summary>
/// <param name="End">The last stable offset, up to which the round copies.</param>
/// <param name="Failure">Why the offsets are unknown, in which case they are 0. Null if they are known.</param>
internal sealed record PartitionCut(
    LivePartition Live,
    long LogStart,
    long End,
    long HighWatermark,
    string? Failure = null
)
{
    /// <summary>Whether the log is no longer the one that the last checkpoint has a copy of.</summary>
    public bool IsRolledBack { get; init; }
}

/// <summary>The selected groups in a <see cref="ClusterCut"/>. Immutable.</summary>
/// <param name="Offsets">The offsets by group. They are null for a group whose offsets could not be read.</param>
/// <param name="Failure">Why a group may be missing or has no offsets. Null if all groups were read.</param>
internal sealed record GroupCut(IReadOnlyDictionary<string, List<CommittedOffset>?> Offsets, string? Failure = null)
{
    /// <summary>The share groups among them, each with the partitions for which Kafka has no start offset.</summary>
    public IReadOnlyDictionary<string, List<PartitionId>> ShareGroups { get; init; } =
        new Dictionary<string, List<PartitionId>>();

    /// <summary>The overrides of the groups that may have any. They are null if Kafka rejected the request.</summary>
    public IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>?> Configurations { get; init; } =
        new Dictionary<string, IReadOnlyDictionary<string, string>?>();

    /// <summary>See <see cref="Checkpoint.UnreadableGroups"/>. These groups cause no failure.</summary>
    public IReadOnlyList<string> Unreadable { get; init; } = [];
}
