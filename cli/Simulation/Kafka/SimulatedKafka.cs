using GitOpsKafka.Cli.Simulation.Kafka.Registries;
using GitOpsKafka.Cli.Simulation.Kafka.Replicas;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Nodes;
using GitOpsKafka.Cli.Simulation.Time;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Cli.Simulation.Kafka;

/// <summary>
/// Simulates the Kafka clusters and schema registries in the pods of a simulated Kubernetes cluster. A broker is up
/// while its pod is Ready. Pods are identified by the labels in <see cref="MetadataKeys"/>, and a node id is computed
/// as in the start script. Thread-safe.
/// </summary>
public sealed class SimulatedKafka : IKafkaAdminProvider, ICanaryClientFactory
{
    private readonly Lock _lock = new();
    private readonly SortedDictionary<ResourceKey, SimulatedKafkaCluster> _clusters = [];
    private readonly Dictionary<ResourceKey, SimulatedRegistry> _registries = [];
    private readonly TimeProvider _clock;
    private readonly ObjectStore _store;
    private readonly TimeSpan _catchUpTime;
    private readonly long _partitionBytes;
    private readonly Trace? _trace;

    /// <param name="catchUpTime">How long a restarted broker needs to rejoin the ISR. Default 5 s.</param>
    /// <param name="partitionBytes">The size of the smallest partitions. Default 64 MiB.</param>
    public SimulatedKafka(
        SimulatedKubernetes api,
        TimeProvider clock,
        TimeSpan? catchUpTime = null,
        Trace? trace = null,
        long partitionBytes = 64L << 20
    )
    {
        (_clock, _catchUpTime, _partitionBytes, _trace) = (
            clock,
            catchUpTime ?? TimeSpan.FromSeconds(5),
            partitionBytes,
            trace
        );
        _store = api.Store;
        api.Store.Subscribe(OnChanged);
    }

    /// <summary>
    /// How often a restart or a reassignment took a partition below its <c>min.insync.replicas</c>, across all
    /// clusters. Writes would have failed each time.
    /// </summary>
    public int UnavailableWrites => Clusters().Sum(cluster => cluster.UnavailableWrites.Count);

    public IKafkaAdmin For(ResourceKey cluster) => new SimulatedKafkaAdmin(Cluster(cluster));

    ICanaryClient ICanaryClientFactory.Create(ResourceKey cluster) =>
        new SimulatedCanaryClient(Cluster(cluster), _clock);

    public ISchemaRegistry ForRegistry(ResourceKey registry) => RegistryOf(registry);

    /// <summary>
    /// Returns the simulated cluster, which exposes what the admin API does not: incidents and the configuration that
    /// brokers run with.
    /// </summary>
    public SimulatedKafkaCluster Cluster(ResourceKey cluster)
    {
        lock (_lock)
        {
            if (!_clusters.TryGetValue(cluster, out var found))
                _clusters[cluster] = found = new SimulatedKafkaCluster(
                    cluster,
                    _clock,
                    _catchUpTime,
                    _partitionBytes,
                    _trace
                );
            return found;
        }
    }

    internal SimulatedRegistry RegistryOf(ResourceKey key)
    {
        lock (_lock)
        {
            if (!_registries.TryGetValue(key, out var found))
                _registries[key] = found = new SimulatedRegistry(key);
            return found;
        }
    }

    private SimulatedKafkaCluster[] Clusters()
    {
        lock (_lock)
            return [.. _clusters.Values];
    }

    private void OnChanged(ObjectChange change)
    {
        var changed = change.Object;
        if (changed.Key.Type.Group == ResourceKinds.Group && changed.Key.Type.Kind == KafkaCluster.KindName)
            Cluster(KeyOf(changed, changed.Key.Name)).Configure(change.Type == WatchEventType.Deleted ? null : changed);
        else if (changed.Key.Type == ResourceType.Pods && changed.Label(MetadataKeys.Cluster) is { } clusterLabel)
            OnChanged(
                changed,
                clusterLabel.Split('.', 2),
                change.Type != WatchEventType.Deleted && Pods.IsReady(changed)
            );
    }

    /// <param name="clusterLabel">
    /// The parts of the pod's cluster label: a cluster name, or the role and the name of a component such as a
    /// registry.
    /// </param>
    private void OnChanged(KubeObject pod, string[] clusterLabel, bool isReady)
    {
        if (clusterLabel is [var cluster])
            Cluster(KeyOf(pod, cluster))
                .OnNodeChanged(
                    NodeOf(pod) with
                    {
                        IsInitialVoter =
                            NodeOf(pod).IsInitialVoter && !(isReady && MountedVolume.HasQuorumMarker(pod, _store)),
                        Volumes = isReady ? MountedVolume.Of(pod, _store) : [],
                        Properties = isReady ? MountedVolume.PropertiesOf(pod, _store) : null,
                        LoggingFile = isReady ? MountedVolume.LoggingFileOf(pod, _store) : null,
                    },
                    isReady
                );
        else if (clusterLabel is ["registry", var registry])
            RegistryOf(ResourceKey.Of(SchemaRegistry.KindName, pod.Key.Namespace, registry))
                .OnPodChanged(pod.Key.Name, isReady);
    }

    internal static ResourceKey KeyOf(KubeObject changed, string name) =>
        ResourceKey.Of(KafkaCluster.KindName, changed.Key.Namespace, name);

    internal static KafkaNode NodeOf(KubeObject pod)
    {
        var id =
            (int.TryParse(EnvironmentVariable(pod, "NODE_ID_OFFSET"), out var offset) ? offset : 0)
            + (Pods.OrdinalOf(pod.Key.Name) ?? 0);
        return new KafkaNode(
            id,
            RoleOf(pod),
            $"{pod.Key.Name}.{pod.At("spec", "subdomain")?.GetString() ?? "nodes"}.{pod.Key.Namespace}.svc",
            pod.Annotation(NodeAnnotations.Version),
            EnvironmentVariable(pod, "FORMAT_ARGUMENTS") is not { } arguments
                || arguments.Split(' ', ',').Any(voter => voter.StartsWith($"{id}@", StringComparison.Ordinal))
        )
        {
            Rack = pod.Annotation(NodeRuntimeAnnotations.Rack),
            ClusterId = EnvironmentVariable(pod, "CLUSTER_ID"),
        };
    }

    /// <summary>A broker beside combined nodes has their label.</summary>
    private static string RoleOf(KubeObject pod) =>
        (pod.Label(MetadataKeys.Role), EnvironmentVariable(pod, "FORMAT_ARGUMENTS")) switch
        {
            ("combined", "--no-initial-controllers") => "broker",
            var (label, _) => label ?? "",
        };

    /// <summary>Returns an environment variable of the pod's containers, or null if it is not set.</summary>
    internal static string? EnvironmentVariable(KubeObject pod, string name) =>
        pod.At("spec", "containers")
            .Items()
            .SelectMany(container => container.At("env").Items())
            .Where(variable => variable.Text("name") == name)
            .Select(variable => variable.Text("value"))
            .FirstOrDefault(value => value is not null);
}
