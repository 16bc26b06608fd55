namespace GitOpsKafka.Core.Contracts;

/// <summary>The target assignment of the replicas of a partition. Immutable.</summary>
/// <param name="Replicas">Distinct broker ids. The first is the preferred leader.</param>
public sealed record PartitionPlacement(PartitionId Partition, ImmutableArray<int> Replicas);
