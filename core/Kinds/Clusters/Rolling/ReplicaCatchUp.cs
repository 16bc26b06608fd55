using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Kinds.Clusters.Status.Checks;

namespace GitOpsKafka.Core.Kinds.Clusters.Rolling;

/// <summary>
/// The progress of the replicas that are not in sync, as far as the brokers report their sizes. Immutable.
/// </summary>
/// <param name="CopiedBytes">
/// The bytes that the replicas have on disk. This number changes throughout a copy, however long the copy takes. The
/// lag is not usable, because a broker that is behind does not know which records it lacks.
/// </param>
/// <param name="RemainingBytes">
/// The bytes by which the replicas are smaller than the largest replica of their partition.
/// </param>
/// <param name="Partitions">The partitions as text, such as <c>orders-3, orders-5, orders-7 and 12 more</c>.</param>
public sealed record ReplicaCatchUp(long CopiedBytes, long RemainingBytes, string Partitions)
{
    public static ReplicaCatchUp Of(
        ImmutableArray<PartitionHealth> partitions,
        ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirContents>>> logDirs
    )
    {
        var sizes = RemainingMoves.ReplicaSizes(logDirs);
        var underReplicated = partitions.Where(health => health.IsUnderReplicated).ToList();
        var lagging = (
            from health in underReplicated
            let replicas = sizes[new PartitionId(health.Topic, health.Partition.Id)]
            let fullSize = replicas.Select(size => size.Bytes).DefaultIfEmpty().Max()
            from replica in replicas
            where health.Partition.Replicas.Except(health.Partition.InSyncReplicas).Contains(replica.Broker)
            select (replica.Bytes, RemainingBytes: fullSize - replica.Bytes)
        ).ToList();
        return new ReplicaCatchUp(
            lagging.Sum(replica => replica.Bytes),
            lagging.Sum(replica => replica.RemainingBytes),
            PartitionsCheck.FormatNames(underReplicated)
        );
    }
}
