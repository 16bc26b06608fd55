using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Listeners;

/// <summary>Finds the addresses of running brokers that a change must wait for. Pure.</summary>
public static class UnusableAddresses
{
    /// <summary>
    /// Returns what a change waits for, as a phrase that follows "waiting for"; null if it can continue. A broker that
    /// restarts without its address stays down for all listeners. A route that fails later delays nothing, because a
    /// restart does not make it worse.
    /// </summary>
    /// <param name="movesPartitions">
    /// Whether partitions are about to move to brokers that clients have not used yet.
    /// </param>
    public static string? Find(
        KafkaCluster cluster,
        ClusterNodes nodes,
        bool movesPartitions,
        ObservedState observed
    ) =>
        (
            from listener in new ClusterIdentity(cluster, "").Listeners
            where listener.IsExternal
            from node in nodes.Nodes
            where node is { IsBroker: true, Pod.IsReady: true } && cluster.BrokerIds().Contains(node.NodeId)
            select Find(listener, node.Pod, movesPartitions, observed)
        ).FirstOrDefault(wait => wait is not null);

    private static string? Find(ListenerView listener, PodView pod, bool movesPartitions, ObservedState observed)
    {
        var endpoint = listener.Broker(pod.NodeId);
        var address = AdvertisedAddresses.AddressOf(listener, pod, observed);
        var isAdvertised =
            pod.UsesAdvertised && pod.Advertised?.Split(',').Contains(address, StringComparer.Ordinal) == true;
        if (isAdvertised && !movesPartitions)
            return null;
        if (RouteStatus.FindProblem(endpoint, observed) is { } problem)
            return $"the routes of listener {listener.Spec.Name}: {problem}";
        return address is null ? $"Service {endpoint.Name} to get an address" : null;
    }
}
