namespace GitOpsKafka.Core.Kinds.Clusters.Status.Checks;

/// <summary>
/// The total number of partitions, and the number in each unhealthy state. A partition can be in several states.
/// Immutable.
/// </summary>
public sealed record PartitionCounts(int Total, int Offline, int UnderMinIsr, int UnderReplicated)
{
    public static PartitionCounts Of(ImmutableArray<PartitionHealth> partitions) =>
        new(
            partitions.Length,
            partitions.Count(partition => partition.IsOffline),
            partitions.Count(partition => partition.IsUnderMinIsr),
            partitions.Count(partition => partition.IsUnderReplicated)
        );
}
