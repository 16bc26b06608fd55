using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds.Clusters.Growth;
using GitOpsKafka.Core.Kinds.Clusters.Healing;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Migration;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Quotas;
using GitOpsKafka.Core.Kinds.Clusters.Replication;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;
using GitOpsKafka.Core.Kinds.Clusters.Security;
using GitOpsKafka.Core.Kinds.Clusters.Topology;
using GitOpsKafka.Core.Policies;
using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Core.Sla;

namespace GitOpsKafka.Core.Kinds.Clusters;

/// <summary>A Kafka cluster, which consists of brokers and their metadata quorum. Immutable.</summary>
[Description(
    "A Kafka cluster, consisting of brokers and the KRaft controllers or ZooKeeper ensemble that store "
        + "the cluster metadata."
)]
public sealed record KafkaCluster : Resource, IClusterWithQuotas, IServerResource
{
    public const string KindName = "KafkaCluster";

    [Required]
    public KafkaClusterSpec Spec { get; init; } = new();

    public KafkaClusterStatus? Status { get; init; }

    /// <summary>What must still exist although the spec omits it. It is never serialized.</summary>
    internal ClusterLayout Layout { get; init; } = ClusterLayout.AsDeclared;

    ServerIdentity IServerResource.Identity => new(Status?.ClusterId is { Length: > 0 } id ? id : null, Address: null);

    IReadOnlyList<ClientQuota>? IClusterWithQuotas.Quotas => Spec.Quotas;

    MonitoringSpec? IMonitoredCluster.Monitoring => Spec.Monitoring;

    string? IMonitoredCluster.ClusterId => Status?.ClusterId;

    SlaStatus? IMonitoredCluster.Sla => Status?.Sla;

    bool IMonitoredCluster.AllowsCanary => true;

    bool IMonitoredCluster.HasReadyBroker(ObservedState observed) =>
        ClusterNodes.Of(this, observed).Roles[^1].Ready > 0;

    CanaryTarget IMonitoredCluster.ToCanaryTarget(KubeObject live, ObservedState observed) =>
        CanaryTargets.Of(this, live, observed);
}

public sealed record KafkaClusterSpec
{
    [
        Required,
        MaxLength(32),
        RegularExpression(@"^[0-9]+\.[0-9]+\.[0-9]+$", ErrorMessage = "must be a full version such as 4.2.1")
    ]
    [Description("Apache Kafka version, such as 4.2.1. Must be 3.9.0 or later. Determines the default image.")]
    public string Version { get; init; } = "";

    [MaxLength(512), Description("Container image with a fixed tag or digest. Defaults to apache/kafka:<version>.")]
    public string? Image { get; init; }

    [Description(
        "Dedicated KRaft controllers. If omitted in a KRaft cluster, every broker is also a controller, which "
            + "is intended for development. Can be added after creation only in place of spec.zookeeper."
    )]
    public NodeRole? Controllers { get; init; }

    [Description(
        "A ZooKeeper ensemble to use instead of KRaft, for Kafka versions before 4.0. "
            + "Replace it with spec.controllers to migrate the cluster to KRaft."
    )]
    public ZooKeeperNodes? Zookeeper { get; init; }

    [Required, Description("Configuration of the broker nodes.")]
    public NodeRole Brokers { get; init; } = new();

    [MaxLength(16)]
    [Description(
        "Further groups of brokers, each with its own size, resources, storage and scheduling. A pool inherits "
            + "nothing from spec.brokers. The brokers of a removed pool are drained first. The Secret with its "
            + "certificates stays until you delete it or the cluster."
    )]
    public IReadOnlyList<BrokerPoolSpec>? BrokerPools { get; init; }

    [MaxLength(1000)]
    [Description(
        "Broker IDs that are not used. A running broker with such an ID is drained and removed. Its pool takes "
            + "the next free ID instead, unless you also lower replicas."
    )]
    public IReadOnlyList<int>? RetiredBrokers { get; init; }

    [Description(
        "Enables rack awareness, which spreads brokers across racks and sets broker.rack. " + "Disabled by default."
    )]
    public RackAwareness? Rack { get; init; }

    [MaxLength(16), Description("Client listeners. At least one is required.")]
    public IReadOnlyList<Listener> Listeners { get; init; } = [];

    [JsonPropertyName("authorization")]
    [Description("Required. Either {type: simple} for ACLs, or {type: none} to allow all clients all operations.")]
    public Authorization? DeclaredAuthorization { get; init; }

    /// <summary>The authorizer, or null if the cluster has none. Setting null declares the type none.</summary>
    [JsonIgnore]
    public Authorization? Authorization
    {
        get => DeclaredAuthorization is { Type: not AuthorizationType.None } declared ? declared : null;
        init => DeclaredAuthorization = value ?? new Authorization { Type = AuthorizationType.None };
    }

    [MaxLength(ClientQuota.MaxCount), Description(ClientQuota.ListDescription)]
    public IReadOnlyList<ClientQuota>? Quotas { get; init; }

    [MaxLength(Tenant.MaxCount), Description(Tenant.ListDescription)]
    public IReadOnlyList<Tenant>? Tenants { get; init; }

    [MaxLength(Policy.MaxCount), Description(Policy.ListDescription)]
    public IReadOnlyList<ClusterPolicy>? Policies { get; init; }

    [JsonPropertyName("internalTls")]
    [Description(
        "Required. If true, traffic between brokers and controllers is encrypted, and only nodes of this cluster can "
            + "connect to the internal listeners. A change restarts each node five times, and needs KRaft."
    )]
    public bool? DeclaredInternalTls { get; init; }

    /// <summary>Whether the nodes use TLS among each other. False for a live cluster that omits the field.</summary>
    [JsonIgnore]
    public bool InternalTls
    {
        get => DeclaredInternalTls == true;
        init => DeclaredInternalTls = value;
    }

    [Description(
        "If true, a cluster from before 0.3.0 gives the nodes and the operator principals that no OAuth token can "
            + "claim, with two rolling restarts. A new cluster always has such principals."
    )]
    public bool? IsolateInternalPrincipals { get; init; }

    [Description(
        "Broker and controller configuration (server.properties). Keys that the operator manages are rejected. "
            + "Validation is stricter than Kafka's: a list cannot have duplicates, a number must be a plain decimal, "
            + "and a number or a boolean cannot come from a config provider."
    )]
    public IReadOnlyDictionary<string, ConfigValue> Config { get; init; } = new Dictionary<string, ConfigValue>();

    [MaxLength(16)]
    [Description(
        "Plugins for brokers and controllers, such as an authorizer. They are on the class path, except the one that "
            + "tieredStorage names."
    )]
    public IReadOnlyList<PluginImage>? PluginImages { get; init; }

    [Description(
        "Enables tiered storage, which topics use if they set remote.storage.enable. Disabled by default. "
            + "Brokers list the remote segments in the topic __remote_log_metadata, which has up to three replicas "
            + "unless offsets.topic.replication.factor is lower. Keys with the prefix rlmm.config. in spec.config "
            + "override that."
    )]
    public TieredStorageSpec? TieredStorage { get; init; }

    [Description("Configures rolling restarts.")]
    public RollingPolicy Rolling { get; init; } = new();

    [Description("Configures when a Kafka version upgrade starts and how it is finalized.")]
    public UpgradePolicy Upgrade { get; init; } = new();

    [Description("Configures partition rebalancing when brokers are added or removed.")]
    public RebalancePolicy Rebalance { get; init; } = new();

    [Description(
        "Replaces nodes whose disks are gone, and drains brokers that stay down. Disabled by default. A restart "
            + "of the worker starts the delays again."
    )]
    public SelfHealingPolicy? SelfHealing { get; init; }

    [Description("Configures Prometheus metrics for the nodes. Disabled by default.")]
    public Metrics? Metrics { get; init; }

    [Description("Configures the canary, service level objectives and consumer lag. A change restarts no node.")]
    public MonitoringSpec? Monitoring { get; init; }

    [Description("Exempts fields of the generated Kubernetes objects from drift detection.")]
    public DriftDetection? DriftDetection { get; init; }

    [DefaultValue(false), Description("If true, the cluster cannot be deleted.")]
    public bool DeletionProtection { get; init; }

    [MinLength(2), MaxLength(32), Duration]
    [Description(
        "How long a topic, subject or connector is kept after its removal from Git is approved, such as 24h. "
            + "A revert in that time cancels the deletion. If omitted, there is no delay."
    )]
    public string? DeletionDelay { get; init; }

    [Description(ThrowawayClusters.Description)]
    public bool? AllowDataLoss { get; init; }

    [Description(
        "Validation profile: development or production. A profile turns some warnings about the cluster and "
            + "its topics into errors, and production is the stricter one. If omitted, warnings remain warnings."
    )]
    public ClusterProfile? Profile { get; init; }

    [MaxLength(16), Description("Temporary exceptions from validation rules for this cluster.")]
    public IReadOnlyList<RuleException> Exceptions { get; init; } = [];

    internal IReadOnlyList<Listener> EffectiveListeners => Listeners is { Count: > 0 } ? Listeners : [Listener.Plain];
}

/// <summary>Configures the nodes that have one role, such as the brokers.</summary>
public record NodeRole
{
    [Required, Range(0, 1000), DefaultValue(3)]
    [Description(
        "Number of nodes, from 1 to 1000. A pool of brokers can have 0 if another pool has brokers. If you "
            + "remove spec.brokers.replicas from a manifest in Git, the cluster keeps its current number."
    )]
    public int Replicas { get; init; } = 3;

    [JsonPropertyName("storage")]
    [Description(
        "Required. Either the persistent volumes of each node, or {ephemeral: true}. You cannot switch between "
            + "the two after creation."
    )]
    public Storage? DeclaredStorage { get; init; }

    /// <summary>The persistent storage, or null if the nodes have none. Setting null declares ephemeral storage.</summary>
    [JsonIgnore]
    public Storage? Storage
    {
        get => DeclaredStorage is { Ephemeral: true, DeclaredVolumes: null } ? null : DeclaredStorage;
        init => DeclaredStorage = value ?? new Storage { Ephemeral = true };
    }

    [Description("CPU and memory requests and limits of each node.")]
    public ComputeResources? Resources { get; init; }

    [Description("JVM options of each node.")]
    public JvmOptions? Jvm { get; init; }

    [Description("Log levels and format. A level changes without a restart, except on ZooKeeper servers.")]
    public Logging? Logging { get; init; }

    [Description("Customizes the pods of the nodes. Values that the operator manages are rejected.")]
    public PodTemplate? Template { get; init; }
}

public sealed record Storage
{
    [JsonPropertyName("volumes"), MinLength(1), MaxLength(32)]
    [Description("Data volumes of each node (JBOD), each with a unique ID. Required unless the storage is ephemeral.")]
    public IReadOnlyList<Volume>? DeclaredVolumes { get; init; }

    /// <summary>The volumes of each node. Empty if the storage is ephemeral.</summary>
    [JsonIgnore]
    public IReadOnlyList<Volume> Volumes
    {
        get => DeclaredVolumes ?? [];
        init => DeclaredVolumes = value;
    }

    [Description(
        "If true, the nodes have no volumes, and each node loses its data whenever its pod is recreated. "
            + "Use it only for a throwaway cluster."
    )]
    public bool? Ephemeral { get; init; }

    [Range(0, 999)]
    [Description(
        "ID of the volume that stores the KRaft metadata log in addition to partition data. "
            + "Defaults to the lowest ID. A change moves the log in a rolling restart."
    )]
    public int? MetadataVolume { get; init; }

    [DefaultValue(ReclaimPolicy.Retain)]
    [Description(
        "Whether the PVCs are retained or deleted when the cluster, a node or a volume is removed. With Retain, "
            + "their PersistentVolumes get the same policy, and the webhook denies the deletion of their namespace."
    )]
    public ReclaimPolicy ReclaimPolicy { get; init; } = ReclaimPolicy.Retain;
}

public enum ReclaimPolicy
{
    Retain,
    Delete,
}

public sealed record Volume
{
    [ListKey, Required, Range(0, 999)]
    [Description(
        "Volume ID, from 0 to 999. Must be unique in the list. The ID is part of the PVC name. "
            + "To shrink a volume or to change its class, give it a new ID."
    )]
    public int Id { get; init; }

    [Required, MaxLength(32)]
    [Description("Size as a Kubernetes quantity, such as 100Gi. To decrease it, give the volume a new ID.")]
    public Quantity Size { get; init; } = Quantity.Zero;

    [MaxLength(253)]
    [Description(
        "StorageClass name. Defaults to the default StorageClass of the Kubernetes cluster. An empty string "
            + "selects PersistentVolumes without a class. To change the class, give the volume a new ID."
    )]
    public string? Class { get; init; }

    [Description(
        "Label selector for existing PersistentVolumes to bind to, as in a PersistentVolumeClaim. The pod stays "
            + "Pending until a matching volume has the class, the size and the mode ReadWriteOnce. To change the "
            + "selector, give the volume a new ID."
    )]
    public LabelSelector? Selector { get; init; }

    [Description(
        "Expands each node's PVC before it is full. If omitted, only a larger size expands it. Growth waits if "
            + "the StorageClass forbids expansion or other volumes share the file system. A new broker starts with the "
            + "declared size, and a replaced broker gets its previous size."
    )]
    public GrowthPolicy? Growth { get; init; }
}

public sealed record RollingPolicy
{
    [Description(
        "Maximum number of brokers in one rack that can restart concurrently, if their partitions stay "
            + "available. Either a number, or rack for all brokers in the rack. Defaults to 1. "
            + "Controllers always restart one at a time."
    )]
    public ConfigValue? MaxUnavailable { get; init; }

    [DefaultValue("10m"), MinLength(2), MaxLength(16), Duration]
    [Description(
        "Progress deadline for the restart of one node, such as 10m. If there is no progress for this long, the "
            + "rolling restart is reported as failed. Scaling also fails, and is retried, if no data moves for this "
            + "long."
    )]
    public string DeadlinePerNode { get; init; } = "10m";

    [MaxLength(16)]
    [Description(
        "Maintenance windows in which nodes can restart. Nodes that are down can restart at any time. "
            + "If omitted, restarts are always allowed."
    )]
    public IReadOnlyList<RollingWindow> Windows { get; init; } = [];
}

public sealed record KafkaClusterStatus
{
    [Description("The metadata.generation that this status is based on.")]
    public long ObservedGeneration { get; init; }

    [Description(Acceptance.FieldDescription)]
    public string? Accepted { get; init; }

    [Description(AppliedManifest.FieldDescription)]
    public AppliedManifest? LastApplied { get; init; }

    [Description(DefaultsRecord.FieldDescription)]
    public string? AppliedDefaults { get; init; }

    [Description("The kstatus conditions Ready, Reconciling and Stalled, and the results of health checks.")]
    public IReadOnlyList<Condition> Conditions { get; init; } = [];

    [Description(RemovalStatus.FieldDescription)]
    public RemovalStatus? Removal { get; init; }

    [Description(NeededApproval.FieldDescription)]
    public NeededApproval? Approval { get; init; }

    [Description("Number of desired brokers, including those of all pools.")]
    public int? DesiredBrokers { get; init; }

    [Description("Number of desired brokers that are ready.")]
    public int ReadyBrokers { get; init; }

    [Description("True if all brokers have been ready at the same time. Until then, new topics wait for them.")]
    public bool? HasStarted { get; init; }

    [Description("Number of desired controllers that are ready.")]
    public int ReadyControllers { get; init; }

    [Description("Number of desired ZooKeeper servers that are ready. Set while the cluster can use them.")]
    public int? ReadyZookeeper { get; init; }

    [Description("Current number of the brokers in spec.brokers. Used by the scale subresource.")]
    public int Replicas { get; init; }

    [Description("Label selector for the broker pods. Used by the scale subresource.")]
    public string? Selector { get; init; }

    [Description(
        "Lowest Kafka version that any node runs. If the version that the brokers report conflicts with "
            + "spec.version and the image tag, only the release line is shown, such as 4.2. The patch number comes "
            + "from the image tag or spec.version, and is not verified."
    )]
    public string? Version { get; init; }

    [Description(
        "Release information that the brokers report for each image in use, and for earlier releases that "
            + "have no catalog. Set only in KRaft mode."
    )]
    public IReadOnlyList<ObservedRelease>? Releases { get; init; }

    [Description(
        "Metadata version, such as 4.2-IV1, or the inter-broker protocol version in ZooKeeper mode. The cluster "
            + "cannot be downgraded below this version. A release without a catalog is shown as a level, such as 31."
    )]
    public string? MetadataVersion { get; init; }

    [Description(
        "KRaft protocol version (kraft.version). " + "With version 1 or later, controllers can be added and removed."
    )]
    public int? QuorumVersion { get; init; }

    [Description("Node IDs of the voters in the metadata quorum.")]
    public IReadOnlyList<int>? Voters { get; init; }

    [Description("Kafka's own topics, such as __consumer_offsets, as they were when all replicas were last in sync.")]
    public IReadOnlyList<InternalTopicStatus>? InternalTopics { get; init; }

    [Description("The commit that was last applied.")]
    public string? Commit { get; init; }

    [Description(
        "Kafka cluster ID, which is also stored on the cluster's volumes. With ZooKeeper, Kafka generates it, "
            + "and it is reported when a broker is ready. The worker applies dynamic configuration only to the cluster "
            + "with this ID."
    )]
    public string? ClusterId { get; init; }

    [Description("Bootstrap addresses of each listener.")]
    public IReadOnlyList<ListenerStatus> Listeners { get; init; } = [];

    [Description(
        "Status of each node. Controllers or ZooKeeper servers are listed before " + "brokers, in numerical order."
    )]
    public IReadOnlyList<NodeStatus> Nodes { get; init; } = [];

    [Description(
        "Service levels that the canary measured. Updated every 5 minutes, after a change, "
            + "and when the condition SlaHealthy changes."
    )]
    public SlaStatus? Sla { get; init; }

    [Description("The actions of self-healing, volume growth and automatic rebalancing.")]
    public AutomationStatus? Automation { get; init; }

    [Description(
        "The broker volume that will be full first. Absent if none will be full within seven days, and for ten "
            + "minutes after the worker starts."
    )]
    public DiskForecast? DiskForecast { get; init; }

    [Description("The volumes with growth whose log directory is offline. Each of them is expanded only once.")]
    public IReadOnlyList<OfflineVolume>? OfflineVolumes { get; init; }

    [Description("True if a change of the dynamic configuration has ended before the running brokers had applied it.")]
    public bool? ConfigPending { get; init; }

    [Description(
        "The values of spec.config that Kafka last rejected. They are not applied while Kafka cannot validate them."
    )]
    public IReadOnlyList<string>? RejectedConfig { get; init; }

    [Description(PodLogLevels.FieldDescription)]
    public IReadOnlyList<string>? LogLevelsPending { get; init; }

    [Description("The pods that cannot be scheduled, and whose volumes the worker has checked.")]
    public IReadOnlyList<UnschedulablePod>? UnschedulablePods { get; init; }

    [Description("The addresses of the Kubernetes nodes that run brokers. Set only if a listener uses node ports.")]
    public IReadOnlyList<HostAddresses>? HostAddresses { get; init; }

    [Description(ManagedQuotas.FieldDescription)]
    public IReadOnlyList<ManagedQuota>? Quotas { get; init; }

    [Description("The addition or removal of brokers. Absent once the partitions have been reassigned.")]
    public ScalingRecord? Scaling { get; init; }

    [Description("The change of internalTls or authorization. Absent if none is in progress.")]
    public SecurityStatus? Security { get; init; }

    [Description("The phase of spec.isolateInternalPrincipals. Absent if the internal principals are isolated.")]
    public IsolationPhase? InternalPrincipals { get; init; }

    [Description("The migration from ZooKeeper to KRaft, or its rollback. Absent if neither is in progress.")]
    public MigrationStatus? Migration { get; init; }
}
