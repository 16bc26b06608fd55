using GitOpsKafka.Core.Kinds.Clusters.Security;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>Renders the Kubernetes objects of a KafkaCluster. Pure: equal input produces equal JSON.</summary>
public static class ClusterRenderer
{
    /// <summary>Every type that <see cref="Render"/> can return, except the <see cref="OptionalTypes"/>.</summary>
    public static ImmutableArray<ResourceType> Types { get; } =
    [
        ResourceType.ServiceAccounts,
        ResourceType.ConfigMaps,
        ResourceType.Services,
        ResourceType.Ingresses,
        ResourceType.NetworkPolicies,
        ResourceType.PodDisruptionBudgets,
        ResourceType.StatefulSets,
    ];

    /// <summary>
    /// Every type that makes up the live state of a cluster: the rendered types and those that Kubernetes creates from
    /// them.
    /// </summary>
    public static ImmutableArray<ResourceType> ObservedTypes { get; } =
        Types.AddRange(ResourceType.Pods, ResourceType.PersistentVolumeClaims);

    /// <summary>
    /// Returns the Kafka cluster ID, or null with ZooKeeper, where Kafka generates the ID. A cluster that may have been
    /// migrated needs its layout, which <see cref="KnownClusterId"/> adds.
    /// </summary>
    /// <param name="uid">The UID of the live KafkaCluster.</param>
    public static string? ClusterId(KafkaCluster cluster, string uid) => new ClusterIdentity(cluster, uid).ClusterId;

    /// <summary>
    /// Returns the in-cluster bootstrap address of the inter-broker listener, which is the only listener that every
    /// cluster has.
    /// </summary>
    public static string BrokersAddress(ResourceKey cluster, int port = NodeRoleView.ReplicationPort)
    {
        var metadata = new ResourceMetadata { Name = cluster.Name, Namespace = cluster.Namespace };
        return $"{new ClusterIdentity(new KafkaCluster { Metadata = metadata }, "").BootstrapHost}:{port}";
    }

    /// <summary>Returns the listener through which GitOpsKafka reaches the brokers of a live cluster.</summary>
    public static InternalListener OperatorListener(KafkaCluster live) =>
        InternalListener.ForBrokers(SecurityPhases.OfLive(live))[0];

    /// <summary>Returns the objects in apply order. Objects that nodes need at startup come first.</summary>
    /// <param name="uid">The UID of the live KafkaCluster, which owns the objects.</param>
    /// <param name="protocol">
    /// The inter-broker protocol version of ZooKeeper-based brokers from the status, such as <c>3.9-IV0</c>. Null uses
    /// the default of their release.
    /// </param>
    public static ImmutableArray<KubeObject> Render(KafkaCluster cluster, string uid, string? protocol = null)
    {
        var identity = new ClusterIdentity(cluster, uid) { InterBrokerProtocol = protocol };
        return
        [
            ServiceAccountRenderer.Render(identity),
            .. identity.Roles.Select(ConfigMapRenderer.Render),
            ServiceRenderer.Bootstrap(identity),
            .. ServiceRenderer.ZooKeeperClient(identity),
            .. ServiceRenderer.External(identity),
            .. IngressRenderer.Render(identity),
            .. RouteRenderer.Render(identity),
            .. identity.RolesWithoutPools.Select(ServiceRenderer.Headless),
            .. identity.RolesWithoutPools.Select(NetworkPolicyRenderer.Render),
            .. identity.RolesWithoutPools.Select(role => DisruptionBudgetRenderer.Render(role)),
            .. identity.Roles.Select(StatefulSetRenderer.Render),
        ];
    }
}
