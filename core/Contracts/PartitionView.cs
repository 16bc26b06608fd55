namespace GitOpsKafka.Core.Contracts;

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
