using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Status;

namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>Lists every name and address by which clients or other nodes may connect to one node. Pure.</summary>
internal static class NodeAddresses
{
    public static IEnumerable<string> Of(NodeRoleView role, string pod, int ordinal, ObservedState observed)
    {
        var podNames = WithClusterDomain(role.Host(pod));
        return role.IsBroker
            ?
            [
                .. podNames,
                .. BootstrapNames(role),
                .. role
                    .ClientListeners.Where(listener => listener is { IsExternal: true, Spec.Tls: true })
                    .SelectMany(listener => ExternalNames(listener, role.IdOffset + ordinal, observed)),
            ]
            : podNames;
    }

    private static IEnumerable<string> BootstrapNames(NodeRoleView role)
    {
        var (name, @namespace) = (role.Identity.BootstrapName, role.Identity.Namespace);
        return [name, $"{name}.{@namespace}", .. WithClusterDomain($"{name}.{@namespace}.svc")];
    }

    private static IEnumerable<string> ExternalNames(ListenerView listener, int id, ObservedState observed)
    {
        var identity = listener.Identity;
        var advertised = observed
            .FindIfObserved(identity.Key(ResourceType.Pods, identity.PodOf(id)))
            ?.Annotation(NodeRuntimeAnnotations.Advertised);
        var own = advertised
            ?.Split(',')
            .Select(entry => entry.Split("://"))
            .FirstOrDefault(entry => entry[0] == listener.Name)
            ?[^1];
        var isNodePort = listener.Spec.Type is ListenerType.NodePort;
        string?[] hosts =
        [
            HostOf(listener.Bootstrap, ListenerAddresses.Published(listener, observed), observed),
            HostOf(listener.Broker(id), own, observed),
            // The status may lack the address that a running broker advertises.
            isNodePort ? WithoutPort(own) : null,
        ];
        return
        [
            .. hosts.OfType<string>(),
            .. WithClusterDomain($"{listener.BootstrapName}.{identity.Namespace}.svc"),
            .. WithClusterDomain($"{listener.BrokerName(id)}.{identity.Namespace}.svc"),
            .. LoadBalancerAddresses(identity, listener.BootstrapName, observed),
            .. LoadBalancerAddresses(identity, listener.BrokerName(id), observed),
            .. isNodePort ? NodePortAddresses(listener, observed) : [],
        ];
    }

    /// <param name="inUse">The address that clients have, which counts while a Route is unreadable or deleted.</param>
    private static string? HostOf(ListenerEndpoint endpoint, string? inUse, ObservedState observed) =>
        endpoint is { Host: null, Listener.Spec.Type: ListenerType.Route }
            ? RouteStatus.HostOf(endpoint.FindRoute(observed)) ?? WithoutPort(inUse)
            : endpoint.Host;

    private static string? WithoutPort(string? address) =>
        address is not null && address.Contains(':', StringComparison.Ordinal)
            ? address[..address.LastIndexOf(':')].Trim('[', ']')
            : null;

    /// <summary>
    /// Returns a Service name with and without the default cluster domain. A Kubernetes cluster may use another domain,
    /// which the API does not expose, but its resolvers also accept the name without a domain.
    /// </summary>
    private static IEnumerable<string> WithClusterDomain(string name) => [name, $"{name}.cluster.local"];

    private static IEnumerable<string> LoadBalancerAddresses(
        ClusterIdentity identity,
        string service,
        ObservedState observed
    ) => observed.Find(identity.Key(ResourceType.Services, service))?.Status.LoadBalancerAddresses ?? [];

    /// <summary>
    /// Returns the addresses of all Kubernetes nodes that run brokers, because a node port routes from any Kubernetes
    /// node to any broker.
    /// </summary>
    private static IEnumerable<string> NodePortAddresses(ListenerView listener, ObservedState observed) =>
        observed
            .InNamespace(ResourceType.Pods, listener.Identity.Namespace)
            .Where(pod =>
                pod.Label(MetadataKeys.Cluster) == listener.Identity.Name
                && pod.Label(MetadataKeys.Role) == listener.Identity.Brokers.Label
            )
            .SelectMany(pod => HostAddressesOf(listener, pod, observed))
            .OfType<string>();

    /// <summary>
    /// Includes the internal address, because clients inside Kubernetes may bootstrap from it regardless of the
    /// advertised address.
    /// </summary>
    private static IEnumerable<string?> HostAddressesOf(
        ListenerView listener,
        KubeObject pod,
        ObservedState observed
    ) => [pod.Status.HostIp, HostAddresses.Find(listener.Identity.Cluster, pod.Uid, observed)?.For(listener)];
}
