using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;

namespace GitOpsKafka.Core.Kinds.Clusters.Topology;

/// <summary>
/// Blocks a change after which two brokers could have the same ID. Unlike the rules, it knows the brokers that are
/// still being drained, and the count that an autoscaler has set. Pure.
/// </summary>
internal static class PoolGuard
{
    private const string Code = "BrokerIdConflict";

    public static BlockReason? Check(KafkaCluster cluster, ObservedState observed)
    {
        if (cluster.BrokerCount() < 1)
            return new BlockReason(PartitionMovePlanning.Code, "no broker would remain; keep at least one");
        return FindRenumberedPools(cluster, observed).Concat(FindOverlaps(cluster, observed)).FirstOrDefault();
    }

    private static IEnumerable<BlockReason> FindRenumberedPools(KafkaCluster cluster, ObservedState observed) =>
        from pool in cluster.Pools()
        join recorded in PoolRecord.FindAll(cluster, observed) on pool.Name equals recorded.Name
        where pool.FirstId != recorded.FirstId
        select new BlockReason(
            Code,
            $"the brokers of pool {pool.Name} have the IDs from {recorded.FirstId}; "
                + "restore its firstId, or give the pool another name"
        );

    private static IEnumerable<BlockReason> FindOverlaps(KafkaCluster cluster, ObservedState observed) =>
        from role in new ClusterIdentity(ClusterLayout.AddTo(cluster, observed), "").BrokerRoles
        from id in role.NodeIds.Union(BrokerScaling.FindExisting(role, [], observed) ?? [])
        where !role.OwnsId(id)
        select new BlockReason(
            Code,
            $"broker {id} of {role.Name} is within the IDs of {role.Identity.RoleOf(id).Name}; "
                + "choose another firstId or fewer replicas, or wait until the removed brokers are gone"
        );
}
