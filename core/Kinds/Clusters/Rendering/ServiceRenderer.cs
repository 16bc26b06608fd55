using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Rendering;
using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>
/// Renders the Services of a cluster, which provide a stable name for each node and the bootstrap addresses.
/// </summary>
internal static class ServiceRenderer
{
    /// <summary>
    /// The default type is set explicitly, because only a rendered field is reverted if a manual change exposes the
    /// Service externally.
    /// </summary>
    private const string ClusterIpType = "ClusterIP";

    /// <summary>
    /// Renders the headless Service. It gives each node a DNS name even before the node is ready, because nodes must
    /// reach each other while they start.
    /// </summary>
    public static KubeObject Headless(NodeRoleView role) =>
        Rendered.HeadlessService(
            role.Identity.Metadata(role.Name, role.Label),
            HeadlessSelector.Of(role.Identity.Selector(role.Label)),
            [.. Ports(role)]
        );

    /// <summary>
    /// Renders the bootstrap Service for internal clients, which routes to any ready broker. The worker uses its
    /// replication port.
    /// </summary>
    public static KubeObject Bootstrap(ClusterIdentity identity) =>
        Rendered.Service(
            identity.Metadata(identity.BootstrapName, null),
            new V1ServiceSpec
            {
                Type = ClusterIpType,
                Selector = identity.Selector(identity.Brokers.Label),
                Ports =
                [
                    .. identity.ReplicationListeners.Select(listener =>
                        Rendered.ServicePort(listener.PortName, listener.Port)
                    ),
                    .. identity.Listeners.Where(listener => !listener.IsExternal).Select(Port),
                ],
            }
        );

    /// <summary>
    /// Renders the Service for tools, which routes to any ready ZooKeeper server. Brokers connect to each server by
    /// name instead.
    /// </summary>
    public static IEnumerable<KubeObject> ZooKeeperClient(ClusterIdentity identity) =>
        identity
            .Roles.Where(role => role.IsZooKeeper)
            .Select(role =>
                Rendered.Service(
                    identity.Metadata($"{role.Name}-client", role.Label),
                    new V1ServiceSpec
                    {
                        Type = ClusterIpType,
                        Selector = identity.Selector(role.Label),
                        Ports = [Rendered.ServicePort("client", ZooKeeperConfig.ClientPort)],
                    }
                )
            );

    /// <summary>
    /// Renders the Services of the external listeners: a bootstrap Service that routes to any ready broker, and one
    /// Service per broker.
    /// </summary>
    public static IEnumerable<KubeObject> External(ClusterIdentity identity) =>
        from listener in identity.Listeners
        where listener.IsExternal
        from service in identity
            .BrokerRoles.SelectMany(role => role.NodeIds)
            .Select(id => Broker(listener, id))
            .Prepend(Bootstrap(listener))
        select service;

    private static KubeObject Bootstrap(ListenerView listener) =>
        External(listener.Bootstrap, listener.Identity.Selector(listener.Identity.Brokers.Label));

    // A client connects to a specific broker because Kafka's metadata names it, so Kafka, not the readiness probe,
    // decides whether the broker is available.
    private static KubeObject Broker(ListenerView listener, int id)
    {
        var selector = listener.Identity.Selector(listener.Identity.Brokers.Label);
        selector["statefulset.kubernetes.io/pod-name"] = listener.Identity.PodOf(id);
        return External(listener.Broker(id), selector, publishNotReadyAddresses: true);
    }

    private static KubeObject External(
        ListenerEndpoint endpoint,
        Dictionary<string, string> selector,
        bool? publishNotReadyAddresses = null
    )
    {
        var listener = endpoint.Listener;
        var isLoadBalancer = listener.Spec.Type is ListenerType.LoadBalancer;
        var spec = new V1ServiceSpec
        {
            Type = listener.Spec.Type switch
            {
                ListenerType.NodePort => "NodePort",
                ListenerType.LoadBalancer => "LoadBalancer",
                _ => ClusterIpType,
            },
            Selector = selector,
            PublishNotReadyAddresses = publishNotReadyAddresses,
            LoadBalancerClass = isLoadBalancer ? listener.Spec.External?.Class : null,
            LoadBalancerSourceRanges =
                isLoadBalancer && listener.Spec.External?.SourceRanges is { Count: > 0 } ranges ? [.. ranges] : null,
            LoadBalancerIP = isLoadBalancer ? endpoint.LoadBalancerIP : null,
            Ports = [Rendered.ServicePort(listener.Spec.Name, listener.Spec.Port, endpoint.NodePort)],
        };
        var metadata = listener.Identity.Metadata(endpoint.Name, listener.Identity.Brokers.Label);
        if (!listener.Spec.IsRoutedByHost && endpoint.Annotations.Count > 0)
            metadata.Annotations = endpoint.Annotations;
        if (listener.RouteType is { } type)
            metadata.Labels[OptionalTypes.Label] = type.Kind;
        return Rendered.Service(metadata, spec);
    }

    private static IEnumerable<V1ServicePort> Ports(NodeRoleView role)
    {
        if (role.IsZooKeeper)
        {
            foreach (var port in ZooKeeperConfig.Ports)
                yield return Rendered.ServicePort(port.Name, port.Number);
        }

        if (role.IsVoter)
            yield return Rendered.ServicePort("controller", NodeRoleView.ControllerPort);
        if (role.IsBroker)
        {
            yield return Rendered.ServicePort("replication", NodeRoleView.ReplicationPort);
            foreach (var listener in role.ClientListeners)
                yield return Port(listener);
        }

        if (role.ServesMetrics)
            yield return Rendered.ServicePort(JmxExporter.PortName, JmxExporter.Port);
    }

    private static V1ServicePort Port(ListenerView listener) =>
        Rendered.ServicePort(listener.Spec.Name, listener.Spec.Port);
}
