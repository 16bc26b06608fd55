using System.Collections.Immutable;

namespace GitOpsKafka.Platform.Observation;

/// <summary>The identity and the brokers of a Kafka cluster, as Kafka reports them. Immutable.</summary>
/// <param name="Brokers">The live brokers, sorted by id.</param>
public sealed record KafkaView(string ClusterId, int? ControllerId, ImmutableArray<BrokerView> Brokers)
{
    /// <summary>
    /// The claim <c>sub</c> of the OAuth token that the client used, which Kafka takes as its user name by default.
    /// Null without such a token.
    /// </summary>
    public string? TokenSubject { get; init; }
}

public sealed record BrokerView(int Id, string Host, int Port, string? Rack);

/// <summary>A topic as Kafka reports it. Immutable, and compared by content.</summary>
/// <param name="Config">The topic-level configuration, without the broker defaults.</param>
/// <param name="Partitions">The partitions, sorted by number from 0.</param>
public sealed record TopicView(
    string Name,
    ImmutableArray<PartitionView> Partitions,
    ImmutableSortedDictionary<string, string> Config
)
{
    /// <summary>The ID, which changes when the topic is recreated. Empty before Kafka 2.8. Not compared.</summary>
    public Guid Id { get; init; }

    /// <summary>
    /// The number of replicas of the first partition. Other partitions can differ during a reassignment.
    /// </summary>
    public int ReplicationFactor => Partitions.IsEmpty ? 0 : Partitions[0].Replicas.Length;

    public bool Equals(TopicView? other) =>
        other is not null
        && Name == other.Name
        && Partitions.SequenceEqual(other.Partitions)
        && Config.Count == other.Config.Count
        && Config.All(other.Config.Contains);

    public override int GetHashCode() => HashCode.Combine(Name, Partitions.Length, Config.Count);
}

/// <summary>A partition as Kafka reports it. Immutable, and compared by content.</summary>
/// <param name="Leader">The id of the leader; null while there is no leader.</param>
public sealed record PartitionView(
    int Id,
    int? Leader,
    ImmutableArray<int> Replicas,
    ImmutableArray<int> InSyncReplicas
)
{
    public bool Equals(PartitionView? other) =>
        other is not null
        && Id == other.Id
        && Leader == other.Leader
        && Replicas.AsSpan().SequenceEqual(other.Replicas.AsSpan())
        && InSyncReplicas.AsSpan().SequenceEqual(other.InSyncReplicas.AsSpan());

    public override int GetHashCode() => HashCode.Combine(Id, Leader);
}
