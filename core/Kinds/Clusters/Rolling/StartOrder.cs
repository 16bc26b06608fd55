using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Rolling;

/// <summary>Defers the creation of nodes that need other nodes to be ready. Pure.</summary>
public static class StartOrder
{
    /// <summary>
    /// Returns whether the effect must wait. Brokers are created only when a majority of the ZooKeeper servers is
    /// ready, because they would otherwise exit within seconds and restart with an increasing backoff. Existing brokers
    /// are not affected, because they wait for ZooKeeper themselves. KRaft nodes also wait for each other, so they all
    /// start together.
    /// </summary>
    public static bool MustDefer(Effect effect, KafkaCluster cluster, ClusterNodes nodes) =>
        effect is Effect.ApplyObject { Exists: false, Desired.Key: var key }
        && IsBrokerStatefulSet(key, cluster)
        && WaitReason(nodes) is not null;

    /// <summary>Returns one line that names what the brokers wait for, or null if they can start.</summary>
    public static string? WaitReason(ClusterNodes nodes) =>
        nodes.Roles[0] is { IsZooKeeper: true } ensemble && ensemble.Ready <= ensemble.Desired / 2
            ? $"a majority of the ZooKeeper servers to be ready; {ensemble.Ready} of {ensemble.Desired} are"
            : null;

    private static bool IsBrokerStatefulSet(ObjectKey key, KafkaCluster cluster) =>
        new ClusterIdentity(cluster, "").BrokerRoles.Any(role => role.StatefulSetKey == key);
}
