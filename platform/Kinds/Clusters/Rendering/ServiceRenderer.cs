using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Rendering;
using k8s.Models;

namespace GitOpsKafka.Platform.Kinds.Clusters.Rendering;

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
    public static KubeObject Headless(ClusterIdentity identity, NodeRoleView role) =>
        Service(
            identity,
            role.Name,
            role.Label,
            new V1ServiceSpec
            {
                Type = ClusterIpType,
                ClusterIP = "None",
                PublishNotReadyAddresses = true,
                Selector = HeadlessSelector.Of(identity.Selector(role.Label)),
                Ports = [.. Ports(role)],
            }
        );

    /// <summary>
    /// Renders the bootstrap Service for internal clients, which routes to any ready broker. The worker uses its
    /// replication port.
    /// </summary>
    public static KubeObject Bootstrap(ClusterIdentity identity) =>
        Service(
            identity,
            identity.BootstrapName,
            null,
            new V1ServiceSpec
            {
                Type = ClusterIpType,
                Selector = identity.Selector(identity.Brokers.Label),
                Ports =
                [
                    Port("replication", NodeRoleView.ReplicationPort),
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
                Service(
                    identity,
                    $"{role.Name}-client",
                    role.Label,
                    new V1ServiceSpec
                    {
                        Type = ClusterIpType,
                        Selector = identity.Selector(role.Label),
                        Ports = [Port("client", ZooKeeperConfig.ClientPort)],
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
        External(
            listener,
            listener.BootstrapName,
            listener.BootstrapAnnotations(),
            listener.Identity.Selector(listener.Identity.Brokers.Label),
            listener.Spec.External?.NodePort
        );

    // A client connects to a specific broker because Kafka's metadata names it, so Kafka, not the readiness probe,
    // decides whether the broker is available.
    private static KubeObject Broker(ListenerView listener, int id) =>
        External(
            listener,
            listener.BrokerName(id),
            listener.BrokerAnnotations(id),
            new Dictionary<string, string>(
                listener.Identity.Selector(listener.Identity.Brokers.Label),
                StringComparer.Ordinal
            )
            {
                ["statefulset.kubernetes.io/pod-name"] = listener.Identity.PodOf(id),
            },
            listener.Spec.External?.BrokerNodePort + id,
            publishNotReadyAddresses: true
        );

    private static KubeObject External(
        ListenerView listener,
        string name,
        Dictionary<string, string> annotations,
        Dictionary<string, string> selector,
        int? nodePort,
        bool? publishNotReadyAddresses = null
    )
    {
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
            Ports = [Port(listener.Spec.Name, listener.Spec.Port, nodePort)],
        };
        var isIngress = listener.Spec.Type is ListenerType.Ingress;
        return Service(listener.Identity, name, listener.Identity.Brokers.Label, spec, isIngress ? null : annotations);
    }

    private static KubeObject Service(
        ClusterIdentity identity,
        string name,
        string? role,
        V1ServiceSpec spec,
        IReadOnlyDictionary<string, string>? annotations = null
    )
    {
        var metadata = identity.Metadata(name, role);
        if (annotations is { Count: > 0 })
            metadata.Annotations = new Dictionary<string, string>(annotations, StringComparer.Ordinal);
        return Rendered.Object(
            ResourceType.Services,
            new V1Service
            {
                ApiVersion = "v1",
                Kind = "Service",
                Metadata = metadata,
                Spec = spec,
            }
        );
    }

    private static IEnumerable<V1ServicePort> Ports(NodeRoleView role)
    {
        if (role.IsZooKeeper)
        {
            foreach (var port in ZooKeeperConfig.Ports)
                yield return Port(port.Name, port.Number);
        }

        if (role.IsVoter)
            yield return Port("controller", NodeRoleView.ControllerPort);
        if (role.IsBroker)
        {
            yield return Port("replication", NodeRoleView.ReplicationPort);
            foreach (var listener in role.ClientListeners)
                yield return Port(listener);
        }

        if (role.Identity.HasMetrics)
            yield return Port(JmxExporter.PortName, JmxExporter.Port);
    }

    private static V1ServicePort Port(ListenerView listener) => Port(listener.Spec.Name, listener.Spec.Port);

    private static V1ServicePort Port(string name, int port, int? nodePort = null) =>
        new()
        {
            Name = name,
            Port = port,
            TargetPort = port,
            NodePort = nodePort,
            Protocol = "TCP",
        };
}
