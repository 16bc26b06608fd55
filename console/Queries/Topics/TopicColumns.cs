using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Lag;
using GitOpsKafka.Queries.KafkaState;

namespace GitOpsKafka.Queries.Topics;

/// <summary>The key figures of a topic. A null value is unknown. Immutable.</summary>
/// <param name="Bytes">The size of one replica of each partition.</param>
public sealed record TopicColumns(string TopicName, int? Partitions, int? ReplicationFactor, long? Bytes)
{
    public int? UnderReplicated { get; init; }

    public int? Offline { get; init; }

    /// <summary>The number of consumer groups.</summary>
    public int? Groups { get; init; }

    /// <summary>The highest lag of a group in this topic. Also null if the topic has no groups.</summary>
    public long? LagRecords { get; init; }

    /// <inheritdoc cref="LagRecords"/>
    public double? LagSeconds { get; init; }

    internal static TopicColumns Of(KafkaTopic topic, ClusterState state, LagSnapshot? snapshot)
    {
        var name = topic.TopicName;
        var partitions = state.Layout.Value?.PartitionsOf(name);
        var lags = snapshot is { ObservedAt: not null } ? snapshot.LagsIn(name) : null;
        return new TopicColumns(
            name,
            topic.Status?.Partitions ?? topic.Spec.Partitions,
            topic.Status?.ReplicationFactor ?? topic.Spec.ReplicationFactor,
            state.Disks.Value?.BytesOf(name)
        )
        {
            UnderReplicated = partitions?.Count(partition => partition.IsUnderReplicated),
            Offline = partitions?.Count(partition => partition.IsOffline),
            Groups = lags?.Count,
            LagRecords = lags?.Max(lag => lag.Records),
            LagSeconds = lags?.Max(lag => lag.Seconds),
        };
    }
}
