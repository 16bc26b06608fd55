namespace GitOpsKafka.Core.Observation;

/// <summary>The placement of the replicas in a Kafka cluster, as Kafka reports it. Immutable.</summary>
/// <param name="Partitions">The partitions of all topics, including internal topics, in no particular order.</param>
/// <param name="Reassignments">The partition reassignments that are in progress.</param>
/// <param name="LogDirs">
/// The log directories of all live brokers, by id. They are unknown for a broker that does not report them.
/// </param>
public sealed record KafkaPlacementView(
    KafkaView Cluster,
    ImmutableArray<PartitionPlacement> Partitions,
    ImmutableArray<ReassignmentView> Reassignments,
    ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirContents>>> LogDirs
)
{
    /// <summary>
    /// The bytes per second that clients write to each partition, plus their reads for an automatic rebalance. Kafka
    /// does not report these rates, so the dictionary is empty unless they were measured.
    /// </summary>
    public ImmutableDictionary<PartitionId, long> Rates { get; init; } = ImmutableDictionary<PartitionId, long>.Empty;

    /// <summary>Whether a replica is being copied to another broker or to another log directory.</summary>
    public bool IsMoving =>
        !Reassignments.IsEmpty
        || LogDirs
            .Values.OfType<Observed<ImmutableArray<LogDirContents>>.Known>()
            .SelectMany(broker => broker.Value)
            .Any(directory => directory.Replicas.Any(replica => replica.IsFuture));

    /// <returns>The log directories of a broker; null if it has not reported them.</returns>
    public ImmutableArray<LogDirContents>? FindLogDirs(int broker) =>
        (LogDirs.GetValueOrDefault(broker) as Observed<ImmutableArray<LogDirContents>>.Known)?.Value;

    /// <summary>Omits the partitions that have no replica on a running broker, and so cannot be copied.</summary>
    public KafkaPlacementView WithoutUnreachablePartitions()
    {
        var running = Cluster.Brokers.Select(broker => broker.Id).ToHashSet();
        return this with { Partitions = Partitions.RemoveAll(partition => !running.Overlaps(partition.Replicas)) };
    }
}
