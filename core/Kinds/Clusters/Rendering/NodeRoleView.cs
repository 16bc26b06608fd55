using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Topology;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>The nodes of one role, with their names in Kubernetes and Kafka. Immutable.</summary>
/// <param name="Label">
/// <c>controller</c>, <c>broker</c>, <c>zookeeper</c>, or <c>combined</c> for all brokers of a cluster that was created
/// with combined nodes.
/// </param>
/// <param name="Name">The name of the StatefulSet.</param>
/// <param name="IdOffset">The offset that is added to a pod's ordinal to get its node ID.</param>
internal sealed record NodeRoleView(ClusterIdentity Identity, string Label, string Name, NodeRole Spec, int IdOffset)
{
    public const int ControllerPort = 9090;

    public const int ReplicationPort = 9091;

    public const string DataPath = "/var/lib/kafka";

    public string ConfigMapName => $"{Name}-config";

    public ObjectKey ConfigMapKey => Identity.Key(ResourceType.ConfigMaps, ConfigMapName);

    public ObjectKey StatefulSetKey => Identity.Key(ResourceType.StatefulSets, Name);

    /// <summary>The entry of <c>spec.brokerPools</c>; null for every other role.</summary>
    public BrokerPoolSpec? Pool => Spec as BrokerPoolSpec;

    /// <summary>The name of the headless Service, which all pools of brokers share.</summary>
    public string ServiceName => IsBroker ? Identity.Brokers.Name : Name;

    /// <summary>The ordinals that the spec declares, in ascending order. Retired brokers leave gaps.</summary>
    public IEnumerable<int> DesiredOrdinals =>
        IsBroker ? Identity.Cluster.BrokerIdsOf(Spec).Select(id => id - IdOffset) : Enumerable.Range(0, Spec.Replicas);

    /// <summary>The desired ordinals and those of the leaving brokers in the layout, in ascending order.</summary>
    public IEnumerable<int> Ordinals =>
        DesiredOrdinals.Union(Identity.Cluster.Layout.LeavingBrokers.Where(OwnsId).Select(id => id - IdOffset)).Order();

    public IEnumerable<int> NodeIds => Ordinals.Select(ordinal => IdOffset + ordinal);

    /// <summary>This role and the other pools that have its label.</summary>
    public IEnumerable<NodeRoleView> WithPools => Identity.Roles.Where(role => role.Label == Label);

    public bool OwnsId(int nodeId) => Identity.RoleOf(nodeId).Name == Name;

    public string PodName(int ordinal) => $"{Name}-{ordinal}";

    /// <summary>Returns the selector of the pods. That of <c>spec.brokers</c> matches the other pools too.</summary>
    public Dictionary<string, string> Selector() => WithPoolLabel(Identity.Selector(Label));

    public Dictionary<string, string> Labels() => WithPoolLabel(Identity.Labels(Label));

    public bool IsBroker => Label is "broker" or "combined";

    /// <summary>Whether the nodes have the controller role. Those after the first <see cref="VoterCount"/> only observe.</summary>
    public bool IsVoter => VoterCount > 0 || Label == "controller";

    public int VoterCount { get; init; } = Label == "controller" ? Spec.Replicas : 0;

    public bool HasVote(int ordinal) => IsVoter && (!IsBroker || ordinal < VoterCount);

    /// <summary>Whether the nodes are ZooKeeper servers instead of Kafka nodes.</summary>
    public bool IsZooKeeper => Label == "zookeeper";

    /// <summary>Whether the nodes are brokers in ZooKeeper mode.</summary>
    public bool IsZooKeeperBroker => IsBroker && Identity.UsesZooKeeper;

    /// <summary>Whether the nodes connect both to ZooKeeper and to the controllers.</summary>
    public bool IsMigrating =>
        Identity.Migration is { } migration
        && (IsBroker ? migration.HasHybridBrokers : IsVoter && migration.AreControllersMigrating);

    /// <summary>Whether the nodes replicate the KRaft metadata log.</summary>
    public bool JoinsQuorum => IsMigrating || !(IsZooKeeper || IsZooKeeperBroker);

    /// <summary>
    /// Whether only a migration or a rollback keeps the nodes. Their spec is unknown, so their ConfigMap and their StatefulSet stay
    /// as they are.
    /// </summary>
    public bool IsUndeclared => ReferenceEquals(Spec, Identity.Cluster.Layout.UndeclaredRole);

    public string ProcessRoles =>
        !IsBroker ? Label
        : IsVoter ? "broker,controller"
        : "broker";

    /// <summary>The port that accepts connections once the node is serving.</summary>
    public int ProbePort => IsBroker ? ReplicationPort : ControllerPort;

    /// <summary>The listeners on which the nodes serve other nodes.</summary>
    public ImmutableArray<InternalListener> InternalListeners =>
        [.. IsVoter ? Identity.ControllerListeners : [], .. IsBroker ? Identity.ReplicationListeners : []];

    /// <summary>The listeners for clients. Controllers have none.</summary>
    public ImmutableArray<ListenerView> ClientListeners => IsBroker ? Identity.Listeners : [];

    /// <summary>Whether the nodes need their own certificates.</summary>
    public bool HasCertificates =>
        (Identity.Cluster.Spec.InternalTls && !IsZooKeeper) || ClientListeners.Any(listener => listener.Spec.Tls);

    /// <summary>
    /// The files in <see cref="NodeRuntimeAnnotations.Folder"/> that must have a value before a node can start.
    /// </summary>
    public ImmutableArray<string> RequiredRuntimeFiles =>
        !IsBroker
            ? []
            :
            [
                .. Identity.Cluster.Spec.Rack is null ? [] : new[] { NodeRuntimeAnnotations.RackFile },
                .. ClientListeners.Any(listener => listener.IsExternal)
                    ? new[] { NodeRuntimeAnnotations.AdvertisedFile }
                    : [],
            ];

    /// <summary>The plugins that the nodes have. Only brokers use remote storage.</summary>
    public IEnumerable<PluginImage> Plugins => IsBroker ? Identity.Cluster.Spec.PluginImages ?? [] : ClassPathPlugins;

    /// <summary>The plugins without that of tiered storage, which Kafka isolates in its own class loader.</summary>
    public IEnumerable<PluginImage> ClassPathPlugins =>
        Identity.Cluster.Spec is { PluginImages: { } plugins } spec && !IsZooKeeper
            ? plugins.Where(plugin => plugin.Name != spec.TieredStorage?.Plugin)
            : [];

    /// <summary>The files that the nodes download, and keep on their first volume.</summary>
    public IEnumerable<Download> Downloads =>
        JmxExporter.Downloads(
            Identity.Cluster.Spec.Metrics,
            $"{DataFolders.First()}/{(IsZooKeeper ? "zookeeper" : "facts")}"
        );

    /// <summary>Whether the nodes listen on the metrics port. ZooKeeper loads no reporter.</summary>
    public bool ServesMetrics =>
        IsZooKeeper ? Identity.HasMetrics : JmxExporter.UsesPort(Identity.Cluster.Spec.Metrics);

    /// <summary>The name of the Secret with the certificates of these nodes.</summary>
    public string CertificateSecretName => CertificateSecrets.LeafSecretName(Name);

    /// <summary>Returns the stable DNS name of one node.</summary>
    /// <param name="pod">The pod name, or a placeholder for it.</param>
    public string Host(string pod) => $"{pod}.{ServiceName}.{Identity.Namespace}.svc";

    /// <summary>The data folders of a node, one per volume, ordered by volume ID.</summary>
    public IEnumerable<string> DataFolders =>
        Spec.Storage is { } storage
            ? storage.Volumes.OrderBy(volume => volume.Id).Select(volume => Folder(volume.Id))
            : [$"{DataPath}/data"];

    /// <summary>Returns the name of a volume's PVC template. A node's PVC is named <c>template-pod</c>.</summary>
    public static string PvcTemplateName(Volume volume) => $"data-{volume.Id}";

    public ObjectKey PvcKey(int volume, int ordinal) =>
        Identity.Key(ResourceType.PersistentVolumeClaims, $"data-{volume}-{PodName(ordinal)}");

    /// <summary>Returns the ID in the name of a PVC template, or in the path of a log directory.</summary>
    public static int? VolumeIdOf(string? nameOrPath) =>
        nameOrPath?.Split("data-") is ["" or $"{DataPath}/", var rest] ? NumberList.ParseOne(rest.Split('/')[0]) : null;

    public static string LogDirOf(int volume) => LogDir(Folder(volume));

    public RemovedVolumes RemovedVolumes =>
        Identity.Cluster.Layout.Volumes.GetValueOrDefault(Name, RemovedVolumes.None);

    /// <summary>The desired volumes, and then the removed ones that may still have data.</summary>
    public IEnumerable<Volume> MountedVolumes => (Spec.Storage?.Volumes ?? []).Concat(RemovedVolumes.Retiring);

    public IEnumerable<string> LogDirs => DataFolders.Select(LogDir);

    /// <summary>
    /// The directory of the metadata log, or null if it is the first of <see cref="LogDirs"/>. That directory is
    /// Kafka's default, so selecting it explicitly does not restart the cluster.
    /// </summary>
    public string? MetadataLogDir =>
        Spec.Storage is { MetadataVolume: { } id, Volumes: var volumes } && volumes.Any(volume => volume.Id < id)
            ? LogDir(Folder(id))
            : null;

    private static string Folder(int volume) => $"{DataPath}/data-{volume}";

    private static string LogDir(string dataFolder) => $"{dataFolder}/logs";

    private Dictionary<string, string> WithPoolLabel(Dictionary<string, string> labels)
    {
        if (Pool is { } pool)
            labels[MetadataKeys.Pool] = pool.Name;
        return labels;
    }
}
