using System.Text.Json.Serialization;

namespace GitOpsKafka.Backup.Format.Checkpoints;

/// <summary>A topic at a checkpoint. Immutable.</summary>
internal sealed record TopicState
{
    public required string Name { get; init; }

    /// <summary>Kafka's topic ID. A recreated topic has another ID, and therefore other histories.</summary>
    public required string Id { get; init; }

    public int ReplicationFactor { get; init; }

    /// <summary>The configuration that is set on the topic itself.</summary>
    public IReadOnlyDictionary<string, string> Configuration { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>
    /// The retention and the cleanup policy that the topic inherited from the brokers. Null in older checkpoints.
    /// </summary>
    public IReadOnlyDictionary<string, string>? Defaults { get; init; }

    /// <summary>Whether the effective <c>cleanup.policy</c> includes <c>compact</c>.</summary>
    [JsonPropertyName("compacted")]
    public bool IsCompacted { get; init; }

    /// <summary>Whether a schema registry stores its schemas in this topic.</summary>
    [JsonPropertyName("schemas")]
    public bool IsSchemaTopic { get; init; }

    /// <summary>All partitions, including the empty ones.</summary>
    public required IReadOnlyList<PartitionState> Partitions { get; init; }

    public HistoryKey HistoryOf(PartitionState partition) => new(Id, partition.Partition, partition.Generation);
}
