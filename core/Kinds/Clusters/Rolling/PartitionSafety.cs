using GitOpsKafka.Core.Kinds.Clusters.Nodes;

namespace GitOpsKafka.Core.Kinds.Clusters.Rolling;

/// <summary>Decides whether the partitions stay available if one or more brokers restart. Pure.</summary>
internal static class PartitionSafety
{
    /// <returns>The partitions that a restart of the brokers would endanger, in no particular order.</returns>
    public static List<PartitionHealth> FindAtRisk(
        ImmutableHashSet<int> brokers,
        ImmutableArray<PartitionHealth> partitions
    ) => [.. partitions.Where(partition => IsAtRisk(partition, brokers))];

    /// <summary>
    /// Only a restart brings back a directory that was full. If its partitions already reject writes, the restart may
    /// briefly do that to others, because two such brokers would otherwise wait for each other.
    /// </summary>
    /// <param name="repairsDirectory">Whether the restart can bring back an offline directory of the broker.</param>
    public static List<PartitionHealth> FindAtRisk(
        ClusterNode broker,
        ImmutableArray<PartitionHealth> partitions,
        bool repairsDirectory
    )
    {
        var atRisk = FindAtRisk([broker.NodeId], partitions);
        var isRemedy =
            repairsDirectory
            && atRisk.Exists(health =>
                health.IsOffline || (health.IsUnderMinIsr && !health.Partition.InSyncReplicas.Contains(broker.NodeId))
            );
        return isRemedy
            ? atRisk.FindAll(health =>
                !health.IsOffline && health.Partition.InSyncReplicas.SequenceEqual([broker.NodeId])
            )
            : atRisk;
    }

    /// <summary>
    /// Returns whether the partition is under-replicated and the given number of further losses would take it below
    /// <c>min.insync.replicas</c>. An unknown minimum counts as violated. The result is false for a partition that is
    /// fully in sync, because its tolerance is known in advance.
    /// </summary>
    public static bool LacksHeadroom(PartitionHealth health, int losses) =>
        health.IsUnderReplicated
        && health.Partition.Replicas.Length > 1
        && !(health.Partition.InSyncReplicas.Length - losses >= health.MinInSyncReplicas);

    /// <summary>
    /// Returns whether restarting the brokers endangers the partition. If it has more replicas than
    /// <c>min.insync.replicas</c>, that minimum must remain in sync. Otherwise producers with <c>acks=all</c> fail in
    /// any case, but consumers need not, so one replica restarts at a time and only while all others are in sync. The
    /// same applies if the minimum is unknown, which is the case while a whole topic is in sync. A partition with one
    /// replica is never at risk, or no rolling restart could complete.
    /// </summary>
    private static bool IsAtRisk(PartitionHealth health, ImmutableHashSet<int> brokers)
    {
        var (replicas, inSync) = (health.Partition.Replicas, health.Partition.InSyncReplicas);
        var restarting = replicas.Count(brokers.Contains);
        if (restarting == 0 || replicas.Length == 1)
            return false;
        return health.MinInSyncReplicas < replicas.Length
            ? inSync.Count(id => !brokers.Contains(id)) < health.MinInSyncReplicas
            : restarting > 1 || replicas.Any(id => !brokers.Contains(id) && !inSync.Contains(id));
    }
}
