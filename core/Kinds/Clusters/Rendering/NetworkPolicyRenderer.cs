using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Rendering;
using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>
/// Renders the NetworkPolicy for the nodes of one role. Only nodes and GitOpsKafka may connect to the internal ports,
/// and only brokers to ZooKeeper, which is unauthenticated. The metrics port is open to all sources. So are the client
/// ports, where Kafka authenticates clients, unless a listener lists its peers. The worker may connect to every TLS
/// port to check the served certificate, to every SCRAM port to check passwords, and to ZooKeeper during a migration.
/// Egress is not restricted. Source:
/// https://kubernetes.io/docs/concepts/services-networking/network-policies/.
/// </summary>
internal static class NetworkPolicyRenderer
{
    public static KubeObject Render(NodeRoleView role) =>
        Render(role.Identity.Metadata(role.Name, role.Label), role.Identity.Selector(role.Label), IngressRules(role));

    /// <param name="selector">The labels of the pods.</param>
    /// <param name="rules">The allowed sources and ports.</param>
    public static KubeObject Render(
        V1ObjectMeta metadata,
        Dictionary<string, string> selector,
        IEnumerable<V1NetworkPolicyIngressRule> rules
    ) =>
        Rendered.Object(
            ResourceType.NetworkPolicies,
            new V1NetworkPolicy
            {
                Metadata = metadata,
                Spec = new V1NetworkPolicySpec
                {
                    PodSelector = new V1LabelSelector { MatchLabels = selector },
                    PolicyTypes = ["Ingress"],
                    Ingress = [.. rules],
                },
            }
        );

    private static IEnumerable<V1NetworkPolicyIngressRule> IngressRules(NodeRoleView role)
    {
        var identity = role.Identity;
        var nodes = PodPeer(identity, null);
        var isMigrating = identity.Migration is { IsOver: false };
        if (role.IsZooKeeper)
        {
            yield return Rule(
                [ZooKeeperConfig.ClientPort],
                PodPeer(identity, identity.Brokers.Label),
                PodPeer(identity, role.Label)
            );
            if (isMigrating)
                yield return Rule([ZooKeeperConfig.ClientPort], PodPeer(identity, "controller"), OperatorPeer());
            yield return Rule([ZooKeeperConfig.PeerPort, ZooKeeperConfig.ElectionPort], PodPeer(identity, role.Label));
        }

        if (role.IsVoter)
            yield return Rule(PortsOf(identity.ControllerListeners), nodes, OperatorPeer());
        if (role.IsBroker)
        {
            yield return Rule(PortsOf(identity.ReplicationListeners), nodes, OperatorPeer());
            foreach (var rule in ClientRules(role))
                yield return rule;
        }

        if (role.ServesMetrics)
            yield return Rule([JmxExporter.Port]);
        var sidecars = role
            .WithPools.SelectMany(pool => SidecarPorts(pool.Spec.Template))
            .Distinct()
            .Except(RestrictedPorts(role))
            .ToArray();
        if (sidecars.Length > 0)
            yield return Rule(sidecars);
    }

    /// <summary>Returns one rule for all unrestricted listeners, and one rule for each listener with peers.</summary>
    private static IEnumerable<V1NetworkPolicyIngressRule> ClientRules(NodeRoleView role)
    {
        var publicPorts = role
            .ClientListeners.Where(listener => !listener.HasNetworkPolicyPeers)
            .Select(listener => listener.Spec.Port)
            .ToArray();
        // A rule without ports would open all ports.
        if (publicPorts.Length > 0)
            yield return Rule(publicPorts);
        foreach (var listener in role.ClientListeners.Where(listener => listener.HasNetworkPolicyPeers))
            yield return Rule(
                [listener.Spec.Port],
                [.. listener.Spec.NetworkPolicyPeers.Select(Peer), .. ProbePeers(listener.Spec)]
            );
    }

    /// <summary>Returns the ports that a sidecar must not open to all sources.</summary>
    private static IEnumerable<int> RestrictedPorts(NodeRoleView role) =>
        role.IsZooKeeper
            ? ZooKeeperConfig.Ports.Select(port => port.Number)
            :
            [
                .. PortsOf(role.Identity.ControllerListeners),
                .. PortsOf(role.Identity.ReplicationListeners),
                .. role
                    .ClientListeners.Where(listener => listener.HasNetworkPolicyPeers)
                    .Select(listener => listener.Spec.Port),
            ];

    public static IEnumerable<int> PortsOf(IEnumerable<InternalListener> listeners) =>
        listeners.Select(listener => listener.Port).OrderDescending();

    /// <summary>Returns the ports that sidecars declare, such as a metrics port.</summary>
    public static IEnumerable<int> SidecarPorts(PodTemplate? template) =>
        from container in template?.Sidecars ?? []
        from port in container.Json.At("ports").Items()
        let number = port.At("containerPort")
        where number is { ValueKind: JsonValueKind.Number } && number.Value.TryGetInt32(out _)
        select number.Value.GetInt32();

    public static V1NetworkPolicyPeer Peer(NetworkPolicyPeer peer) =>
        new()
        {
            PodSelector = LabelSelectors.Of(peer.PodSelector),
            NamespaceSelector = LabelSelectors.Of(peer.NamespaceSelector),
            IpBlock = peer.IpBlock is { } block
                ? new V1IPBlock
                {
                    Cidr = block.Cidr,
                    Except = block.Except is { Count: > 0 } except ? [.. except] : null,
                }
                : null,
        };

    private static V1NetworkPolicyPeer PodPeer(ClusterIdentity identity, string? role) =>
        new() { PodSelector = new V1LabelSelector { MatchLabels = identity.Selector(role) } };

    /// <summary>
    /// Selects the GitOpsKafka pods in whichever namespace they are installed. The namespace label is required because
    /// any pod could carry the pod label.
    /// </summary>
    internal static V1NetworkPolicyPeer OperatorPeer() =>
        new()
        {
            NamespaceSelector = new V1LabelSelector
            {
                MatchLabels = new Dictionary<string, string>(StringComparer.Ordinal)
                {
                    [MetadataKeys.Operator] = "true",
                },
            },
            PodSelector = new V1LabelSelector
            {
                MatchLabels = new Dictionary<string, string>(StringComparer.Ordinal)
                {
                    ["app.kubernetes.io/name"] = "gitopskafka",
                },
            },
        };

    private static V1NetworkPolicyPeer[] ProbePeers(Listener listener) =>
        listener.Tls || listener.Authentication?.Type == ListenerAuthenticationType.ScramSha512 ? [OperatorPeer()] : [];

    /// <param name="peers">The allowed sources. An empty list allows all sources.</param>
    public static V1NetworkPolicyIngressRule Rule(IEnumerable<int> ports, params V1NetworkPolicyPeer[] peers) =>
        new()
        {
            FromProperty = peers.Length == 0 ? null : peers,
            Ports = [.. ports.Select(port => new V1NetworkPolicyPort { Port = port, Protocol = "TCP" })],
        };
}
