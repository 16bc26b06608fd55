using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Rendering;
using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Connect.Rendering;

/// <summary>Renders the Kubernetes objects of a KafkaConnect. Pure: equal input produces equal JSON.</summary>
public static class ConnectRenderer
{
    /// <summary>Every type that <see cref="Render"/> returns.</summary>
    public static ImmutableArray<ResourceType> Types { get; } =
    [
        ResourceType.ServiceAccounts,
        ResourceType.ConfigMaps,
        ResourceType.Services,
        ResourceType.NetworkPolicies,
        ResourceType.PodDisruptionBudgets,
        ResourceType.StatefulSets,
    ];

    /// <summary>Returns the value of the label <see cref="MetadataKeys.Cluster"/> on the objects.</summary>
    /// <param name="name">The name of the KafkaConnect.</param>
    public static string LabelOf(string name) => $"connect.{name}";

    /// <summary>Returns the label selector for the objects that are rendered from the resource.</summary>
    public static string SelectorOf(ResourceKey connect) => $"{MetadataKeys.Cluster}={LabelOf(connect.Name)}";

    /// <summary>Returns the key of the workers' StatefulSet.</summary>
    public static ObjectKey StatefulSetKeyOf(ResourceKey connect) =>
        new(ResourceType.StatefulSets, connect.Namespace, $"{connect.Name}-connect");

    /// <summary>Returns the in-cluster URL of the REST API, which routes to any ready worker.</summary>
    public static string UrlOf(ResourceKey connect) =>
        $"http://{connect.Name}-connect-api.{connect.Namespace}.svc:{ConnectIdentity.Port}";

    /// <summary>Returns the objects in apply order. The set of objects is always the same.</summary>
    /// <param name="uid">The UID of the live KafkaConnect, which owns the objects.</param>
    public static ImmutableArray<KubeObject> Render(KafkaConnect connect, string uid, ConnectDependencies dependencies)
    {
        var identity = new ConnectIdentity(connect, uid, dependencies);
        V1ServicePort[] ports = [Rendered.ServicePort("http", ConnectIdentity.Port)];
        return
        [
            // The ServiceAccount has no permissions. Users can bind a cloud role to it for their connectors.
            Rendered.Object(
                ResourceType.ServiceAccounts,
                new V1ServiceAccount
                {
                    Metadata = identity.Metadata(identity.Name),
                    AutomountServiceAccountToken = false,
                }
            ),
            Rendered.ConfigMap(identity.Metadata(identity.ConfigMapName), ConnectFiles.Render(identity)),
            Rendered.Service(
                identity.Metadata($"{identity.Name}-api"),
                new V1ServiceSpec
                {
                    Type = "ClusterIP",
                    Selector = identity.Selector,
                    Ports = ports,
                }
            ),
            // Each worker needs a DNS name even before it is ready, because workers forward requests to the leader.
            Rendered.HeadlessService(identity.Metadata(identity.Name), HeadlessSelector.Of(identity.Selector), ports),
            NetworkPolicy(identity),
            DisruptionBudgetRenderer.Render(identity.Metadata(identity.Name), identity.Selector, maxUnavailable: 1),
            ConnectStatefulSetRenderer.Render(identity),
        ];
    }

    /// <summary>
    /// Restricts the REST API to the workers, GitOpsKafka and the declared peers. The API is unauthenticated, so any
    /// client that reaches it can run the installed plugins with the workers' credentials.
    /// </summary>
    private static KubeObject NetworkPolicy(ConnectIdentity identity)
    {
        var workers = new V1NetworkPolicyPeer { PodSelector = new V1LabelSelector { MatchLabels = identity.Selector } };
        var access = identity.Connect.Spec.RestApi ?? new RestApiAccess();
        V1NetworkPolicyPeer[] peers =
        [
            workers,
            NetworkPolicyRenderer.OperatorPeer(),
            .. access.NetworkPolicyPeers.Select(NetworkPolicyRenderer.Peer),
        ];
        var publicPorts = NetworkPolicyRenderer
            .SidecarPorts(identity.Connect.Spec.Template)
            .Concat(identity.ServesMetrics ? [JmxExporter.Port] : [])
            .Distinct()
            .Where(port => port != ConnectIdentity.Port)
            .ToArray();
        return NetworkPolicyRenderer.Render(
            identity.Metadata(identity.Name),
            identity.Selector,
            [
                access.Protection == RestApiProtection.None
                    ? NetworkPolicyRenderer.Rule([ConnectIdentity.Port])
                    : NetworkPolicyRenderer.Rule([ConnectIdentity.Port], peers),
                .. publicPorts.Length == 0
                    ? Array.Empty<V1NetworkPolicyIngressRule>()
                    : [NetworkPolicyRenderer.Rule(publicPorts)],
            ]
        );
    }
}
