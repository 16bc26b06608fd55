using System.Buffers.Text;

namespace GitOpsKafka.Core.Observation;

/// <summary>A topic as Kafka reports it. Immutable, and compared by content.</summary>
/// <param name="Config">The topic-level configuration, without the broker defaults.</param>
/// <param name="Partitions">The partitions, sorted by number from 0.</param>
public sealed record TopicView(
    string Name,
    ImmutableArray<PartitionView> Partitions,
    ImmutableSortedDictionary<string, string> Config
)
{
    /// <summary>The ID, which changes when the topic is recreated. Empty before Kafka 2.8.</summary>
    public Guid Id { get; init; }

    /// <summary>Returns the ID as Kafka's tools print it, or null if Kafka has no IDs.</summary>
    public string? FormatId() => Id == Guid.Empty ? null : Base64Url.EncodeToString(Id.ToByteArray(bigEndian: true));

    public ImmutableArray<PartitionId> ListPartitionIds() =>
        [.. Partitions.Select(partition => new PartitionId(Name, partition.Id))];

    /// <summary>
    /// The number of replicas of the first partition. Other partitions can differ during a reassignment.
    /// </summary>
    public int ReplicationFactor => Partitions.IsEmpty ? 0 : Partitions[0].Replicas.Length;

    public bool Equals(TopicView? other) =>
        other is not null
        && Name == other.Name
        && Id == other.Id
        && Partitions.SequenceEqual(other.Partitions)
        && Config.Count == other.Config.Count
        && Config.All(other.Config.Contains);

    public override int GetHashCode() => HashCode.Combine(Name, Partitions.Length, Config.Count);
}
