using System.Buffers.Text;
using System.Security.Cryptography;
using GitOpsKafka.Core.Kinds.Clusters.Migration;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Core.Kinds.Clusters.Security;
using GitOpsKafka.Core.Rendering;
using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>The names, IDs and roles that all objects of one cluster share. Immutable.</summary>
internal sealed class ClusterIdentity
{
    /// <summary>The first controller ID. Broker IDs start at 0, so an ID never changes its role.</summary>
    public const int ControllerIdOffset = 1000;

    /// <summary>ZooKeeper server IDs start at 1 and are independent of Kafka's node IDs.</summary>
    private const int ZooKeeperIdOffset = 1;

    public ClusterIdentity(KafkaCluster cluster, string uid)
    {
        Cluster = cluster;
        Uid = uid;
        var undeclared = cluster.Layout.UndeclaredRole;
        var roles = ImmutableArray.CreateBuilder<NodeRoleView>();
        if (
            (Migration?.HasControllers ?? cluster.Spec.Zookeeper is null)
            && (cluster.Spec.Controllers ?? undeclared) is { } controllers
        )
            roles.Add(new NodeRoleView(this, "controller", $"{Name}-controllers", controllers, ControllerIdOffset));
        if (Migration?.HasEnsemble != false && (cluster.Spec.Zookeeper ?? undeclared as ZooKeeperNodes) is { } ensemble)
            roles.Add(new NodeRoleView(this, "zookeeper", $"{Name}-zookeeper", ensemble, ZooKeeperIdOffset));
        var combined = cluster.Layout.Combined
            ?? (roles.Count == 0 ? new(CombinedNodes.VotersOf(cluster.Spec.Brokers.Replicas)) : null);
        var label = combined is null ? "broker" : CombinedNodes.Label;
        Brokers = new NodeRoleView(this, label, $"{Name}-brokers", cluster.Spec.Brokers, 0)
        {
            VoterCount = combined?.Voters ?? 0,
        };
        Roles =
        [
            .. roles,
            Brokers,
            .. from pool in cluster.Pools().Concat(cluster.Layout.RemovedPools)
            orderby pool.FirstId
            select new NodeRoleView(this, label, $"{Brokers.Name}-{pool.Name}", pool, pool.FirstId),
        ];
    }

    public KafkaCluster Cluster { get; }

    public string Uid { get; }

    /// <summary>
    /// The inter-broker protocol version that ZooKeeper-based brokers use until an upgrade is finalized. Null means the
    /// default of their release.
    /// </summary>
    public string? InterBrokerProtocol { get; init; }

    public string Name => Cluster.Metadata.Name;

    public string Namespace => Cluster.Metadata.Namespace;

    public ImmutableArray<ListenerView> Listeners =>
        [.. Cluster.Spec.EffectiveListeners.Select(listener => new ListenerView(this, listener))];

    /// <summary>The DNS name of the Service <see cref="BootstrapName"/>.</summary>
    public string BootstrapHost => $"{BootstrapName}.{Namespace}.svc";

    public string BootstrapName => $"{Name}-bootstrap";

    /// <summary>
    /// The roles, with controllers or ZooKeeper servers before brokers. A cluster with neither has one combined role.
    /// During a migration, the controllers come before the ZooKeeper servers.
    /// </summary>
    public ImmutableArray<NodeRoleView> Roles { get; }

    /// <summary>The role whose nodes form the metadata quorum, or will do so after a <see cref="NodeSplit"/>.</summary>
    public NodeRoleView Voters => Brokers.IsVoter && Cluster.Spec.Controllers is null ? Brokers : Roles[0];

    /// <summary>The pool of <c>spec.brokers</c>, whose Service, NetworkPolicy and budget cover all pools.</summary>
    public NodeRoleView Brokers { get; }

    /// <summary>All pools of brokers, sorted by their first ID.</summary>
    public IEnumerable<NodeRoleView> BrokerRoles => Roles.Where(role => role.IsBroker);

    /// <summary>One role for each role label.</summary>
    public IEnumerable<NodeRoleView> RolesWithoutPools => Roles.Where(role => role.Pool is null);

    /// <summary>The ZooKeeper servers; null if the cluster has none.</summary>
    public NodeRoleView? Ensemble => Roles.FirstOrDefault(role => role.IsZooKeeper);

    public MigrationRecord? Migration => Cluster.Layout.Migration;

    public SecurityPhase Security => Cluster.Layout.Security?.Phase ?? SecurityPhases.DeclaredBy(Cluster.Spec);

    /// <inheritdoc cref="InternalListener.ForVoters"/>
    public ImmutableArray<InternalListener> ControllerListeners => InternalListener.ForVoters(Security);

    /// <inheritdoc cref="InternalListener.ForBrokers"/>
    public ImmutableArray<InternalListener> ReplicationListeners => InternalListener.ForBrokers(Security);

    /// <summary>Whether the brokers are configured for ZooKeeper mode.</summary>
    public bool UsesZooKeeper => Migration?.HasZooKeeperBrokers ?? Cluster.Spec.Zookeeper is not null;

    /// <summary>Whether the nodes run the <see cref="JmxExporter"/>.</summary>
    public bool HasMetrics => Cluster.Spec.Metrics is { JmxExporter: true };

    /// <summary>
    /// The Kafka cluster ID. It is derived from the namespace and name, so that a recreated KafkaCluster can reuse
    /// retained volumes. Null with ZooKeeper, where Kafka generates the ID. A migrated cluster keeps that ID.
    /// </summary>
    public string? ClusterId =>
        Migration is { HasControllers: true } migration ? migration.ClusterId
        : UsesZooKeeper ? null
        : KafkaUuid("cluster");

    /// <summary>
    /// Returns the directory ID of a voter's metadata log. It is stable, so that the quorum recognizes a returning
    /// voter (KIP-853).
    /// </summary>
    public string DirectoryId(int nodeId) => KafkaUuid($"directory {nodeId}");

    /// <summary>Returns the pod name of a Kafka node, whether or not the pod exists.</summary>
    public string PodOf(int nodeId)
    {
        var role = RoleOf(nodeId);
        return role.PodName(nodeId - role.IdOffset);
    }

    /// <summary>Returns the role of a Kafka node. The IDs of a role end where those of the next one begin.</summary>
    public NodeRoleView RoleOf(int nodeId) =>
        Roles.Where(role => !role.IsZooKeeper && role.IdOffset <= nodeId).MaxBy(role => role.IdOffset)!;

    public ObjectKey Key(ResourceType type, string name) => new(type, Namespace, name);

    public V1ObjectMeta Metadata(string name, string? role) => Rendered.Metadata(Cluster, Uid, name, Labels(role));

    public Dictionary<string, string> Labels(string? role)
    {
        var labels = Selector(role);
        labels["app.kubernetes.io/name"] = "kafka";
        labels["app.kubernetes.io/instance"] = Name;
        labels["app.kubernetes.io/managed-by"] = MetadataKeys.FieldManager;
        return labels;
    }

    /// <summary>
    /// Returns the labels that select the pods of a role, or all pods of the cluster if the role is null.
    /// </summary>
    public Dictionary<string, string> Selector(string? role)
    {
        var labels = new Dictionary<string, string>(StringComparer.Ordinal) { [MetadataKeys.Cluster] = Name };
        if (role is not null)
            labels[MetadataKeys.Role] = role;
        return labels;
    }

    /// <summary>
    /// Returns a deterministic Kafka UUID: 16 bytes in URL-safe base64 without padding. Kafka's tools reject a UUID
    /// that starts with a dash.
    /// </summary>
    private string KafkaUuid(string purpose)
    {
        for (var salt = 0; ; salt++)
        {
            var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"{Namespace}/{Name}/{purpose}/{salt}"));
            var text = Base64Url.EncodeToString(hash.AsSpan(0, 16));
            if (text[0] != '-')
                return text;
        }
    }
}
