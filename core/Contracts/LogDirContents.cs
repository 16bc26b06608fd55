namespace GitOpsKafka.Core.Contracts;

/// <summary>A log directory and the replicas in it. Immutable.</summary>
/// <param name="Replicas">
/// The replicas, in no particular order. Also empty if the directory is offline, in which case its contents are
/// unknown.
/// </param>
public sealed record LogDirContents(LogDirView LogDir, ImmutableArray<ReplicaSize> Replicas);

/// <summary>A replica on the disk of a broker. Immutable. Source: KIP-113.</summary>
/// <param name="Bytes">The size of its log segments.</param>
/// <param name="Lag">
/// The number of records that it lacks, relative to the high watermark or, for a future replica, to the replica that it
/// replaces.
/// </param>
/// <param name="IsFuture">
/// Whether the replica is being copied to this directory from another directory of the same broker.
/// </param>
public sealed record ReplicaSize(PartitionId Partition, long Bytes, long Lag, bool IsFuture);
