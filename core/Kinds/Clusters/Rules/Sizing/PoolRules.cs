using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Sizing;

/// <summary>KC-166 to KC-168, and KC-171: broker pools and retired brokers.</summary>
internal static class PoolRules
{
    /// <summary>Kubernetes appends 11 characters to a StatefulSet's name, and uses the result as a label.</summary>
    private const int MaxStatefulSetName = 52;

    private const int LastControllerId = 1999;

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "KC-166",
            Severity.Deny,
            "The first combined nodes are neither retired nor replaced by a pool",
            "They are the voters of the quorum.",
            (cluster, _) => CheckNotCombined(cluster)
        ),
        Rule.State<KafkaCluster>(
            "KC-167",
            Severity.Deny,
            "Each pool has its own name and its own IDs",
            "Two nodes with the same ID would take over each other's partitions.",
            (cluster, _) => CheckNames(cluster).Concat(CheckIds(cluster))
        ),
        Rule.Transition<KafkaCluster>(
            "KC-168",
            Severity.Deny,
            "A pool keeps its name and its IDs together",
            "The name selects the volumes of a broker, and those volumes store its ID.",
            (old, cluster, _) => CheckIdentityUnchanged(old, cluster)
        ),
        Rule.Delete<KafkaCluster>(
            "KC-171",
            Severity.Deny,
            "A cluster with retired brokers is not deleted with --cascade=orphan",
            "Its StatefulSet would adopt the pods after a retired broker, and delete them all at the same time.",
            CheckNotOrphaned
        ),
    ];

    private static IEnumerable<Finding> CheckNotOrphaned(KafkaCluster cluster, RuleInput input)
    {
        if (input.OrphansDependents && cluster.Spec.RetiredBrokers is { Count: > 0 })
            yield return Finding.Forbidden(
                FieldPath.Spec.Field("retiredBrokers"),
                "the later brokers cannot run without the KafkaCluster; empty this list before you orphan them"
            );
    }

    private static IEnumerable<Finding> CheckNotCombined(KafkaCluster cluster)
    {
        const string Detail = "needs spec.controllers, because the first combined nodes are the voters";
        if (cluster.Spec is not { Controllers: null, Zookeeper: null })
            yield break;
        if (cluster.Pools().Any() && cluster.Spec.Brokers.Replicas < 1)
            yield return Finding.Invalid(FieldPath.Spec.Field("brokers").Field("replicas"), 0, Detail);
        if (cluster.Spec.RetiredBrokers is { Count: > 0 })
            yield return Finding.Forbidden(FieldPath.Spec.Field("retiredBrokers"), Detail);
    }

    private static IEnumerable<Finding> CheckNames(KafkaCluster cluster) =>
        from entry in PoolsOf(cluster)
        let statefulSet = entry.Group.StatefulSetName(cluster)
        where statefulSet.Length > MaxStatefulSetName
        select Finding.Invalid(
            entry.Group.Path.Field("name"),
            Print.Value(entry.Pool.Name ?? ""),
            $"the name of the pool's StatefulSet would have {statefulSet.Length} characters, "
                + $"and the limit is {MaxStatefulSetName}; choose a shorter name"
        );

    private static IEnumerable<Finding> CheckIds(KafkaCluster cluster)
    {
        var previous = NodeGroup.Brokers(cluster);
        foreach (var (group, pool) in PoolsOf(cluster).OrderBy(entry => entry.Pool.FirstId))
        {
            var path = group.Path.Field("firstId");
            var highest = LastIdOf(cluster, previous.Role);
            if (pool.FirstId <= highest)
                yield return Finding.Invalid(
                    path,
                    pool.FirstId,
                    $"must be above {highest}, the last ID of {previous.Path}"
                );
            else if (pool.FirstId <= LastControllerId && LastIdOf(cluster, pool) >= ClusterIdentity.ControllerIdOffset)
                yield return Finding.Invalid(
                    path,
                    pool.FirstId,
                    "the pool would use IDs from 1000 to 1999, which are reserved for controllers"
                );
            previous = group;
        }

        foreach (var (index, id) in (cluster.Spec.RetiredBrokers ?? []).Index())
        {
            if (id is < 0 or (>= ClusterIdentity.ControllerIdOffset and <= LastControllerId))
                yield return Finding.Invalid(
                    FieldPath.Spec.Field("retiredBrokers").Index(index),
                    id,
                    "must be the ID of a broker"
                );
        }
    }

    private static IEnumerable<Finding> CheckIdentityUnchanged(KafkaCluster old, KafkaCluster cluster) =>
        from entry in PoolsOf(cluster)
        from before in old.Pools()
        let hasSameName = before.Name == entry.Pool.Name
        where hasSameName != (before.FirstId == entry.Pool.FirstId)
        select Finding.Forbidden(
            entry.Group.Path.Field("firstId"),
            (hasSameName ? $"cannot change from {before.FirstId}" : $"belongs to pool {Print.Value(before.Name ?? "")}")
                + "; to replace a pool, change both its name and its firstId"
        );

    private static int LastIdOf(KafkaCluster cluster, NodeRole pool) =>
        cluster.BrokerIdsOf(pool).LastOrDefault((pool as BrokerPoolSpec)?.FirstId ?? 0);

    private static IEnumerable<(NodeGroup Group, BrokerPoolSpec Pool)> PoolsOf(KafkaCluster cluster) =>
        NodeGroup.BrokerPools(cluster).Skip(1).Select(group => (group, (BrokerPoolSpec)group.Role));
}
