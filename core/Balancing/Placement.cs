using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Core.Balancing;

/// <summary>
/// The placement of the replicas in a Kafka cluster. The order of the lists is irrelevant. Immutable.
/// </summary>
/// <param name="Brokers">
/// The brokers that can hold replicas, with unique IDs. A replica on any other broker stays there and counts toward no
/// broker's share.
/// </param>
/// <param name="Partitions">Every partition of every topic exactly once, including internal topics.</param>
public sealed record Placement(ImmutableArray<PlacementBroker> Brokers, ImmutableArray<PlacedPartition> Partitions)
{
    /// <summary>Returns the placement after all moves of the plan are complete.</summary>
    public Placement After(MovePlan plan)
    {
        var moved = plan.Moves.ToDictionary(move => (move.Topic, move.Partition), move => move.To);
        return this with
        {
            Partitions =
            [
                .. Partitions.Select(partition =>
                    moved.TryGetValue((partition.Topic, partition.Id), out var to)
                        ? partition with
                        {
                            Replicas = to,
                        }
                        : partition
                ),
            ],
        };
    }
}

/// <summary>A broker that can hold replicas. Immutable.</summary>
/// <param name="Rack">
/// The value of <c>broker.rack</c>. All brokers without a rack count as one rack, as in Kafka's own replica placement.
/// </param>
public sealed record PlacementBroker(int Id, string? Rack)
{
    /// <summary>
    /// The bytes that replicas may use across all log directories, or null for no limit. The caller subtracts any space
    /// that must stay free.
    /// </summary>
    public long? Capacity { get; init; }

    /// <summary>The limit of the broker's share of the bytes, greater than 0; null for no limit.</summary>
    public long? MaxShare { get; init; }
}

/// <summary>A partition and the brokers that hold its replicas. Immutable.</summary>
/// <param name="Replicas">
/// The unique broker IDs, with the preferred leader first. For a partition that is being reassigned, these are the
/// target replicas.
/// </param>
public sealed record PlacedPartition(string Topic, int Id, ImmutableArray<int> Replicas)
{
    /// <summary>The size of one replica. Null means unknown and counts as 0.</summary>
    public long? Bytes { get; init; }

    /// <summary>The traffic of the leader's clients. Null means unknown and counts as 0.</summary>
    public long? BytesPerSecond { get; init; }
}
