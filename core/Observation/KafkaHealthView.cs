namespace GitOpsKafka.Core.Observation;

/// <summary>The health of a Kafka cluster, as Kafka reports it. Immutable.</summary>
/// <param name="Partitions">The partitions of all topics, including internal topics, in no particular order.</param>
/// <param name="Quorum">The KRaft quorum; null if it was not queried.</param>
/// <param name="LogDirs">The log directories of all live brokers, by id.</param>
public sealed record KafkaHealthView(
    ImmutableArray<PartitionHealth> Partitions,
    Observed<QuorumView>? Quorum,
    ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirView>>> LogDirs
)
{
    /// <returns>Null if the broker has not reported the directory.</returns>
    public LogDirView? FindLogDir(int broker, string path) =>
        (LogDirs.GetValueOrDefault(broker) as Observed<ImmutableArray<LogDirView>>.Known)?.Value.FirstOrDefault(
            directory => directory.Path == path
        );
}

/// <summary>The replication state of one partition. Immutable.</summary>
/// <param name="MinInSyncReplicas">
/// The value of <c>min.insync.replicas</c>; null if it was not queried because all replicas are in sync.
/// </param>
public sealed record PartitionHealth(string Topic, PartitionView Partition, int? MinInSyncReplicas)
{
    public bool IsOffline => Partition.Leader is null;

    public bool IsUnderReplicated => Partition.InSyncReplicas.Length < Partition.Replicas.Length;

    /// <summary>Whether Kafka rejects producers that use <c>acks=all</c>.</summary>
    public bool IsUnderMinIsr => Partition.InSyncReplicas.Length < MinInSyncReplicas;

    public override string ToString() => $"{Topic}-{Partition.Id}";
}
