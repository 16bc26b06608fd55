using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Status;

/// <summary>Computes the bootstrap addresses of each listener. Pure.</summary>
internal static class ListenerAddresses
{
    public static ImmutableArray<ListenerStatus> Of(
        ClusterIdentity identity,
        ClusterNodes nodes,
        ObservedState observed
    ) =>
        [
            .. identity.Listeners.Select(listener => new ListenerStatus
            {
                Name = listener.Spec.Name,
                BootstrapServers = listener.IsExternal
                    ? ExternalBootstrapServers(listener, nodes, observed)
                    : $"{identity.BootstrapHost}:{listener.Spec.Port}",
                Message = FindProblem(listener, observed),
            }),
        ];

    /// <summary>Returns the bootstrap address in the live status, or null if it has none.</summary>
    public static string? Published(ListenerView listener, ObservedState observed) =>
        listener
            .Identity.Cluster.FindLiveIn(observed)
            ?.At("status", "listeners")
            .Items()
            .Where(entry => entry.Text("name") == listener.Spec.Name)
            .Select(entry => entry.Text("bootstrapServers"))
            .FirstOrDefault();

    /// <summary>Returns the problem of the first route that has one, or null.</summary>
    public static string? FindProblem(ListenerView listener, ObservedState observed) =>
        listener.RouteType is null
            ? null
            : listener
                .Endpoints.Select(endpoint => RouteStatus.FindProblem(endpoint, observed))
                .FirstOrDefault(problem => problem is not null);

    private static string? ExternalBootstrapServers(ListenerView listener, ClusterNodes nodes, ObservedState observed)
    {
        // The Secrets of users would lose the listener with its address, although the route may still work.
        if (RouteStatus.FindProblem(listener.Bootstrap, observed) is not null)
            return Published(listener, observed);
        var isNodePort = listener.Spec.Type is ListenerType.NodePort;
        // The Secrets of users would get an internal address until the worker has read the Kubernetes nodes.
        if (isNodePort && AwaitsHostAddresses(listener, observed) && Published(listener, observed) is { } published)
            return published;
        var hosts = isNodePort ? BrokerNodeAddresses(listener, nodes, observed) : [null];
        var addresses = hosts
            .Select(host => ExternalAddress.Of(listener.Bootstrap, host, observed))
            .OfType<string>()
            .Distinct(StringComparer.Ordinal)
            .ToList();
        return addresses.Count == 0 ? null : string.Join(',', addresses);
    }

    private static bool AwaitsHostAddresses(ListenerView listener, ObservedState observed) =>
        HostAddresses
            .PodsOf(listener.Identity.Cluster, observed)
            .Any(pod => HostAddresses.Find(listener.Identity.Cluster, pod.Uid, observed) is null);

    /// <summary>
    /// Returns the addresses of the Kubernetes nodes that run brokers. A node port is open on every node, but these
    /// nodes are known to exist.
    /// </summary>
    private static IEnumerable<string?> BrokerNodeAddresses(
        ListenerView listener,
        ClusterNodes nodes,
        ObservedState observed
    ) =>
        nodes
            .Nodes.Where(node => node.IsBroker)
            .Select(node =>
                HostAddresses.Find(listener.Identity.Cluster, node.Pod.Uid, observed)?.For(listener)
                ?? node.Pod.HostAddress
            )
            .OfType<string>()
            .Distinct(StringComparer.Ordinal)
            .Order(StringComparer.Ordinal);
}
