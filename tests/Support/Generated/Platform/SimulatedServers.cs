using GitOpsKafka.Cli.Simulation.Connect;
using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Cli.Simulation.Kafka.Registries;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>
/// The Kafka clusters, Connect clusters and registries by the names that snapshots use. An external server belongs to
/// its host, whichever resource refers to it.
/// </summary>
internal sealed class SimulatedServers
{
    private readonly SimulationEnvironment _environment;
    private readonly Dictionary<string, SimulatedKafkaCluster> _externalClusters = new(StringComparer.Ordinal);

    /// <summary>The Kafka cluster in which each Connect cluster and registry of the product stores its state.</summary>
    private readonly Dictionary<ResourceKey, ResourceKey> _storedIn = [];

    public SimulatedServers(SimulationEnvironment environment, int externalBrokers)
    {
        _environment = environment;
        StartKafka(ExternalHosts.Kafka, ExternalHosts.KafkaClusterId, externalBrokers);
        StartKafka(ExternalHosts.OtherKafka, ExternalHosts.OtherKafkaClusterId, externalBrokers);
        ExternalConnect = environment.Connects.Group(KeyOf("ExternalKafkaConnect", ExternalHosts.Connect));
        ExternalRegistry = environment.Kafka.RegistryOf(KeyOf("ExternalSchemaRegistry", ExternalHosts.Registry));
        environment.Kubernetes.Store.Subscribe(OnChanged);
    }

    /// <summary>The external hosts that do not respond.</summary>
    public HashSet<string> UnavailableHosts { get; } = new(StringComparer.Ordinal);

    public SimulatedConnect ExternalConnect { get; }

    public SimulatedRegistry ExternalRegistry { get; }

    public IEnumerable<(string Name, SimulatedKafkaCluster Server)> Clusters =>
        _externalClusters
            .Select(entry => (entry.Key, entry.Value))
            .Concat(Managed("KafkaCluster", _environment.Kafka.Cluster));

    public IEnumerable<(string Name, SimulatedConnect Server)> Connects =>
        Managed("KafkaConnect", _environment.Connects.Group).Append((ExternalHosts.Connect, ExternalConnect));

    public IEnumerable<(string Name, SimulatedRegistry Server)> Registries =>
        Managed("SchemaRegistry", _environment.Kafka.RegistryOf).Append((ExternalHosts.Registry, ExternalRegistry));

    /// <summary>Returns the name of a server that the product runs.</summary>
    public static string NameOf(ResourceKey server) => $"{server.Namespace}.{server.Name}";

    /// <summary>Returns the key under which the simulator keeps an external Kafka cluster.</summary>
    public static ResourceKey KeyOfKafkaAt(string host) => KeyOf("ExternalKafkaCluster", host);

    /// <summary>Returns the host of the first bootstrap server that exists and responds; null if none does.</summary>
    public string? FindKafkaHost(string bootstrapServers) =>
        bootstrapServers
            .Split(',', StringSplitOptions.TrimEntries)
            .Select(address => address.Split(':')[0])
            .FirstOrDefault(host => _externalClusters.ContainsKey(host) && !UnavailableHosts.Contains(host));

    public SimulatedKafkaCluster KafkaAt(string host) => _externalClusters[host];

    /// <summary>Creates what the external servers contain before any commit.</summary>
    public async Task FillAsync()
    {
        var kafka = KafkaAt(ExternalHosts.Kafka);
        CreateTopic(kafka, "legacy.orders", 3, new() { ["retention.ms"] = "-1" });
        CreateTopic(kafka, "legacy.audit", 1, []);
        CreateTopic(kafka, "legacy.state", 1, new() { ["cleanup.policy"] = "compact" });
        CreateTopic(KafkaAt(ExternalHosts.OtherKafka), "legacy.clicks", 1, []);
        kafka.Users.AddAcls(
            "legacy-app",
            [AllowRead(AclResourceType.Topic, "legacy.orders"), AllowRead(AclResourceType.Group, "legacy-app")]
        );
        kafka.Quotas.Set(new QuotaEntity { User = new("legacy-app") }, new QuotaLimits { ProducerByteRate = 1 << 20 });
        UseTopics();

        const string Order = """{"type":"record","name":"Order","fields":[{"name":"id","type":"string"}]}""";
        var spec = new SchemaSpec { Subject = "legacy.orders-value", Schema = Order };
        await ExternalRegistry.RegisterAsync(new Schema { Spec = spec }, CancellationToken.None);
        var config = new Dictionary<string, string>
        {
            ["name"] = "legacy-export",
            ["connector.class"] = "org.apache.kafka.connect.file.FileStreamSinkConnector",
            ["topics"] = "legacy.orders",
            ["file"] = "/dev/null",
            ["tasks.max"] = "1",
        };
        await ExternalConnect.CreateConnectorAsync(
            config["name"],
            ConnectorState.Running,
            config,
            CancellationToken.None
        );
    }

    /// <summary>Writes 100 records to each partition of each unused topic, and commits the middle one.</summary>
    public void UseTopics()
    {
        const int Records = 100;
        foreach (var (_, cluster) in Clusters)
        {
            foreach (var topic in cluster.Topics.All.Where(IsUnused).ToList())
            {
                foreach (var partition in topic.Partitions)
                {
                    partition.Records.Committed[$"reader.{topic.Name}"] = partition.Records.EndOffset + (Records / 2);
                    partition.Records.Append(Records);
                }
            }

            cluster.Advance();
        }
    }

    private static bool IsUnused(SimulatedTopic topic) =>
        !TopicRules.IsInternal(topic.Name)
        && !topic.IsMirrored
        && topic.Partitions.All(partition => partition.Records.EndOffset == 0);

    public static ResourceKey KeyOf(string kind, string host) => ResourceKey.Of(kind, "external", host);

    private static void CreateTopic(
        SimulatedKafkaCluster cluster,
        string name,
        int partitions,
        Dictionary<string, string> config
    ) => cluster.Topics.Create(name, partitions, replicationFactor: 1, config);

    private static AclBinding AllowRead(AclResourceType type, string name) =>
        new(new AclResource { Type = type, Name = name }, AclOperation.Read, AclPermission.Allow, AclBinding.Wildcard);

    private void StartKafka(string host, string id, int brokers)
    {
        _externalClusters[host] = _environment.Kafka.Cluster(KeyOfKafkaAt(host));
        _externalClusters[host].StartExternally(id, host, brokers);
    }

    private IEnumerable<(string Name, T Server)> Managed<T>(string kind, Func<ResourceKey, T> serverOf) =>
        from live in _environment.Kubernetes.Store.List(ResourceKinds.Get(kind).Type, null).Items
        let key = ResourceKinds.ResourceOf(live.Key)
        select (NameOf(key), serverOf(key));

    private void OnChanged(ObjectChange change)
    {
        var live = change.Object;
        if (change.Type == WatchEventType.Added && live.Key.Type.Kind is "KafkaConnect" or "SchemaRegistry")
        {
            if (ResourceKinds.ParentOf(live) is { } cluster)
                _storedIn[ResourceKinds.ResourceOf(live.Key)] = cluster;
        }
        else if (change.Type == WatchEventType.Deleted && live.Key.Type.Kind == "KafkaCluster")
        {
            foreach (var (server, _) in _storedIn.Where(entry => entry.Value == ResourceKinds.ResourceOf(live.Key)))
            {
                if (server.Kind == "KafkaConnect")
                    _environment.Connects.Group(server).Reset();
                else
                    _environment.Kafka.RegistryOf(server).Reset();
            }
        }
    }
}
