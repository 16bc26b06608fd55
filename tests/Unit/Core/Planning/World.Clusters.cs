using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

internal sealed partial class World
{
    private ClusterSettingsView? _settings;
    private KafkaPlacementView? _placement;

    public static ResourceKey OrdersCluster { get; } = ResourceKey.Of("KafkaCluster", "streaming", "orders");

    /// <summary>Returns the cluster <c>orders</c> with dedicated controllers.</summary>
    /// <param name="spec">Additional spec fields, as a JSON fragment.</param>
    public static DesiredResource Cluster(
        int brokers = 3,
        string version = "4.2.1",
        string? config = null,
        int controllers = 3,
        string? spec = null
    )
    {
        var fields = $$"""
            "version":"{{version}}","controllers":{"replicas":{{controllers}} },"brokers":{"replicas":{{brokers}} }
            """;
        if (config is not null)
            fields += $",\"config\":{config}";
        return ClusterOf(spec is null ? fields : $"{fields},{spec}");
    }

    /// <summary>Returns the cluster <c>orders</c> with the given spec.</summary>
    /// <param name="spec">The fields of the spec, as a JSON fragment.</param>
    public static DesiredResource ClusterOf(string spec) => Manifest("KafkaCluster", "orders", spec);

    /// <summary>Returns the value of <c>status.scaling</c> for numbers of brokers whose IDs start at 0.</summary>
    public static JsonNode Scaling(int kept, int all) =>
        JsonNode.Parse(
            $$"""{"kept": [{{string.Join(',', Enumerable.Range(0, kept))}}], "all": [{{string.Join(',', Enumerable.Range(0, all))}}]}"""
        )!;

    /// <summary>Returns the cluster <c>orders</c> in ZooKeeper mode.</summary>
    public static DesiredResource InZooKeeper(int servers = 3, string? config = null, string? serverConfig = null) =>
        ClusterOf(
            $$"""
            "version":"3.9.2","zookeeper":{"replicas":{{servers}},"config":{{serverConfig ?? "{}"}} },
            "brokers":{"replicas":3},"config":{{config ?? "{}"}}
            """
        );

    /// <summary>
    /// Adds the objects that are rendered from a cluster, with ready pods. If the cluster is live, the rendering uses
    /// its status.
    /// </summary>
    public World HasNodesOf(DesiredResource cluster, Action<ObjectKey, JsonObject>? edit = null)
    {
        var protocol = _objects.GetValueOrDefault(cluster.Manifest.Key)?.At("status", "metadataVersion")?.GetString();
        foreach (var child in ClusterRenderer.Render((KafkaCluster)cluster.Value, Uid(cluster.Manifest.Key), protocol))
        {
            Store(child, json => edit?.Invoke(child.Key, json));
            if (child.Key.Type != ResourceType.StatefulSets)
                continue;
            foreach (var dependent in ReadyNodes.Of(_objects[child.Key]))
                _objects[dependent.Key] = dependent;
        }

        return this;
    }

    /// <summary>Adds one setting, as each running broker reports it, to the settings that were already added.</summary>
    public World HasSetting(string name, params BrokerSetting[] byBroker)
    {
        var brokers = _settings?.Brokers
            ?? ImmutableSortedDictionary<int, ImmutableSortedDictionary<string, BrokerSetting>>.Empty;
        foreach (var (broker, setting) in byBroker.Index())
            brokers = brokers.SetItem(
                broker,
                brokers
                    .GetValueOrDefault(broker, ImmutableSortedDictionary<string, BrokerSetting>.Empty)
                    .SetItem(name, setting)
            );
        _settings = new ClusterSettingsView(
            ClusterRenderer.ClusterId((KafkaCluster)Cluster().Value, Uid(Cluster().Manifest.Key))!,
            brokers
        );
        return this;
    }

    /// <summary>
    /// Sets the replica placement that Kafka reports: one partition of the topic <c>orders.v1</c> for each list of
    /// brokers.
    /// </summary>
    public World HasPlacement(int liveBrokers, params int[][] replicas)
    {
        _placement = new KafkaPlacementView(
            new KafkaView(
                ClusterRenderer.ClusterId((KafkaCluster)Cluster().Value, Uid(Cluster().Manifest.Key))!,
                0,
                [.. Enumerable.Range(0, liveBrokers).Select(id => new BrokerView(id, "host", 9092, null))]
            ),
            [
                .. replicas.Select(
                    (brokers, number) => new PartitionPlacement(new PartitionId("orders.v1", number), [.. brokers])
                ),
            ],
            [],
            Enumerable
                .Range(0, liveBrokers)
                .ToImmutableSortedDictionary(
                    id => id,
                    Observed<ImmutableArray<LogDirContents>> (id) =>
                        new Observed<ImmutableArray<LogDirContents>>.Known([
                            new LogDirContents(
                                new LogDirView("/data", 1, 1, IsOffline: false),
                                [
                                    .. replicas
                                        .Index()
                                        .Where(partition => partition.Item.Contains(id))
                                        .Select(partition => new ReplicaSize(
                                            new PartitionId("orders.v1", partition.Index),
                                            0,
                                            0,
                                            IsFuture: false
                                        )),
                                ]
                            ),
                        ])
                )
        );
        return this;
    }

    /// <summary>Assigns the brokers of the placement to the racks a, b and c in turn.</summary>
    public World HasRacks()
    {
        _placement = _placement! with
        {
            Cluster = _placement.Cluster with
            {
                Brokers =
                [
                    .. _placement.Cluster.Brokers.Select(broker => broker with { Rack = $"{"abc"[broker.Id % 3]}" }),
                ],
            },
        };
        return this;
    }

    /// <summary>Makes a different Kafka cluster respond at the cluster's address.</summary>
    public World HasForeignClusterId() => HasClusterId("another");

    /// <summary>Sets the cluster id that Kafka reports at the cluster's address.</summary>
    public World HasClusterId(string clusterId)
    {
        _settings = _settings! with { ClusterId = clusterId };
        return this;
    }
}
