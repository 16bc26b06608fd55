using System.Collections.Immutable;

namespace GitOpsKafka.Platform.Observation;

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

/// <summary>The KRaft quorum as its leader reports it. Immutable. Source: KIP-595 and KIP-836.</summary>
/// <param name="Leader">The node id of the leader; null while there is no leader.</param>
/// <param name="Voters">The voters, sorted by node id.</param>
public sealed record QuorumView(int? Leader, ImmutableArray<VoterView> Voters)
{
    /// <summary>
    /// The nodes that replicate the metadata without voting, sorted by node id. These are all brokers, and the
    /// controllers that have not been added as voters yet.
    /// </summary>
    public ImmutableArray<VoterView> Observers { get; init; } = [];

    /// <summary>The names of the listeners that the leader knows, by voter. Empty before Kafka 3.9.</summary>
    public ImmutableDictionary<int, ImmutableArray<string>> Listeners { get; init; } = [];

    /// <summary>The offset after the last committed record of the metadata log.</summary>
    public long HighWatermark { get; init; }
}

/// <summary>The replication state of one voter or observer. Immutable.</summary>
/// <param name="Lag">The number of metadata log records that the node lacks.</param>
/// <param name="SinceCaughtUp">
/// The time since the node was last caught up; null if it has not caught up since the leader was elected.
/// </param>
public sealed record VoterView(int Id, long Lag, TimeSpan? SinceCaughtUp)
{
    /// <summary>
    /// The directory id. Null for a static quorum (<c>controller.quorum.voters</c>), and before Kafka 3.9.
    /// </summary>
    public DirectoryId? Directory { get; init; }
}

/// <summary>A log directory of a broker and the file system that contains it. Immutable. Source: KIP-827.</summary>
/// <param name="TotalBytes">
/// The size of the file system. If the directory has its own volume, this is the size of that volume.
/// </param>
/// <param name="IsOffline">Whether the broker cannot write to the directory.</param>
public sealed record LogDirView(string Path, long TotalBytes, long UsableBytes, bool IsOffline)
{
    /// <summary>The used part of the file system, from 0 (empty) to 1 (full); null if the size is not known.</summary>
    public double? UsedRatio => IsOffline || TotalBytes <= 0 ? null : 1 - ((double)UsableBytes / TotalBytes);
}
