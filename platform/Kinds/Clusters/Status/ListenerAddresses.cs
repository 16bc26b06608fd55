using System.Collections.Immutable;
using GitOpsKafka.Platform.Kinds.Clusters.Rendering;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Platform.Kinds.Clusters.Status;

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
            }),
        ];

    private static string? ExternalBootstrapServers(ListenerView listener, ClusterNodes nodes, ObservedState observed)
    {
        var service = observed.Find(listener.Identity.Key(ResourceType.Services, listener.BootstrapName));
        var hosts = listener.Spec.Type is ListenerType.NodePort ? BrokerNodeAddresses(listener, nodes) : [null];
        var addresses = hosts
            .Select(host => ExternalAddress.Of(listener, service, listener.Spec.External?.BootstrapHost, host))
            .OfType<string>()
            .Distinct(StringComparer.Ordinal)
            .ToList();
        return addresses.Count == 0 ? null : string.Join(',', addresses);
    }

    /// <summary>
    /// Returns the addresses of the Kubernetes nodes that run brokers. A node port is open on every node, but these
    /// nodes are known to exist.
    /// </summary>
    private static IEnumerable<string?> BrokerNodeAddresses(ListenerView listener, ClusterNodes nodes) =>
        nodes
            .Nodes.Where(node => node.IsBroker)
            .Select(node => HostAddresses.Choose(listener, node.Pod.AnnotatedHostAddresses, node.Pod.HostAddress))
            .OfType<string>()
            .Distinct(StringComparer.Ordinal)
            .Order(StringComparer.Ordinal);
}
