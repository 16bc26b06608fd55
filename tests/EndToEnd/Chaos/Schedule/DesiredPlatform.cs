using GitOpsKafka.Tests.Support.Generated.Model.Chains;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Schedule;

/// <summary>What one commit of a chaos run declares. Immutable.</summary>
internal sealed record DesiredPlatform(WorkTree Tree)
{
    public const string Namespace = ChainPlatforms.Home;

    public const string Cluster = "orders";

    /// <summary>The topic of the load. No commit deletes it.</summary>
    public const string LoadTopic = "orders";

    /// <summary>The KafkaUser of the load, and the name of its Secret.</summary>
    public const string User = "checkout";

    /// <summary>The KafkaUser of the observer, and the name of its Secret.</summary>
    public const string Observer = "observer";

    /// <summary>The pod of the only broker in the pool.</summary>
    public const string PoolBroker = $"{Cluster}-brokers-extra-0";

    public const int PoolBrokerId = 100;

    public const string OldVersion = "4.2.1";

    public const string NewVersion = EmptyCluster.KafkaVersion;

    public const int MinInSyncReplicas = 2;

    public const string StaticSetting = "queued.max.requests";

    public const string DynamicSetting = "log.cleaner.backoff.ms";

    public const string CaAnnotation = "gitopskafka.io/rotate-ca";

    public const string PasswordAnnotation = "gitopskafka.io/rotate";

    private const string NodeSettings =
        "storage: {volumes: [{id: 0, size: 1Gi, growth: {maxSize: 2Gi} }]}, "
        + "resources: {requests: {cpu: 50m, memory: 384Mi} }, jvm: {heap: 256Mi}";

    public static ResourceKey ClusterKey { get; } = ResourceKey.Of("KafkaCluster", Namespace, Cluster);

    public static ResourceKey UserKey { get; } = ResourceKey.Of("KafkaUser", Namespace, User);

    /// <summary>The value of a label of the cluster, which has no effect on Kafka.</summary>
    public int Revision { get; init; }

    public bool HasDedicatedControllers => Spec.Field("controllers").Exists();

    public string Version => Spec.TextAt("version")!;

    /// <summary>Whether the upgrade needs an approval before its finalization, so that it can be reverted.</summary>
    public bool IsFinalizationHeld => Spec.TextAt("upgrade", "finalize") == "Manual";

    /// <summary>The ID of the only volume of the brokers.</summary>
    public int BrokerVolume => (int)Spec.Items("brokers", "storage", "volumes")[0].Number("id")!.Value;

    public long StaticValue => Spec.Number("config", StaticSetting)!.Value;

    public long DynamicValue => Spec.Number("config", DynamicSetting)!.Value;

    /// <summary>The value of the cluster's rotation annotation, or null if no rotation was requested.</summary>
    public string? CaRotation => Tree.Find(ClusterKey)!.Json.TextAt("metadata", "annotations", CaAnnotation);

    /// <summary>The value of the user's rotation annotation, or null if no rotation was requested.</summary>
    public string? PasswordRotation => Tree.Find(UserKey)!.Json.TextAt("metadata", "annotations", PasswordAnnotation);

    public IReadOnlyDictionary<string, DesiredTopic> Topics =>
        Tree
            .Manifests.Where(manifest => manifest.Key.Kind == "KafkaTopic")
            .ToDictionary(topic => topic.Key.Name, ReadTopic);

    /// <summary>The node IDs of the voters.</summary>
    public IReadOnlyList<int> Voters => HasDedicatedControllers ? [1000, 1001, 1002] : [0, 1, 2];

    public IReadOnlyList<int> BrokerIds =>
        HasDedicatedControllers ? [.. Enumerable.Range(0, DefaultPoolSize), PoolBrokerId] : Voters;

    private static string Pool => $"{{name: extra, firstId: {PoolBrokerId}, replicas: 1, {NodeSettings} }}";

    private JsonElement Spec => Tree.Find(ClusterKey)!.Json.Field("spec");

    private int DefaultPoolSize => (int)Spec.Number("brokers", "replicas")!.Value;

    /// <summary>Returns the first commit, which has three brokers, including the one in the pool.</summary>
    /// <param name="hasDedicatedControllers">
    /// False selects three combined nodes, which start sooner but cannot be scaled or have a pool.
    /// </param>
    public static DesiredPlatform Initial(bool hasDedicatedControllers)
    {
        string[] documents = [ClusterYaml(hasDedicatedControllers), .. ClientsYaml().Split("\n---\n")];
        return new DesiredPlatform(
            new WorkTree([.. documents.Select(yaml => Manifest.Of(YamlFiles.Parse(yaml).AsObject()))])
        );
    }

    public string ToYaml()
    {
        var labels = new JsonObject { ["example.com/revision"] = $"{Revision}" };
        var labeled = Tree.With(Tree.Find(ClusterKey)!.Edit(json => json["metadata"]!["labels"] = labels));
        return YamlText.WriteAll(labeled.Manifests.Select(manifest => manifest.Json));
    }

    private static DesiredTopic ReadTopic(Manifest topic) =>
        new(
            (int)topic.Json.Number("spec", "partitions")!.Value,
            topic.Json.Number("spec", "config", "retention.ms")!.Value
        );

    /// <summary>
    /// Each machine is a rack, so it has one replica of each partition even if it runs two brokers. The load uses the
    /// listener <c>login</c>. The observer uses <c>monitor</c>, which has no TLS, so that it outlasts a rotation of the CA.
    /// </summary>
    private static string ClusterYaml(bool hasDedicatedControllers) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaCluster
            metadata: {name: {{Cluster}}, namespace: {{Namespace}} }
            spec:
              version: {{OldVersion}}
              allowDataLoss: true
              {{(hasDedicatedControllers ? $"controllers: {{replicas: 3, {NodeSettings} }}" : "")}}
              brokers: {replicas: {{(hasDedicatedControllers ? 2 : 3)}}, {{NodeSettings}} }
              {{(hasDedicatedControllers ? $"brokerPools: [{Pool}]" : "")}}
              internalTls: true
              authorization: {type: simple}
              rack: {topologyKey: topology.kubernetes.io/zone}
              selfHealing: {replaceAfter: 1m, drainAfter: 90s}
              rebalance: {automatic: {after: 1m, minInterval: 2m} }
              listeners:
                - {name: monitor, port: 9094, type: nodeport, tls: false, authentication: {type: scram-sha-512} }
                - {name: login, port: 9095, type: nodeport, tls: true, authentication: {type: scram-sha-512} }
              config:
                default.replication.factor: 3
                min.insync.replicas: {{MinInSyncReplicas}}
                auto.create.topics.enable: false
                offsets.topic.num.partitions: 3
                transaction.state.log.num.partitions: 3
                log.cleaner.dedupe.buffer.size: 16777216
                {{StaticSetting}}: 500
                {{DynamicSetting}}: 15000
            """;

    private static string ClientsYaml() =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaUser
            metadata: {name: {{User}}, namespace: {{Namespace}} }
            spec:
              clusterRef: {name: {{Cluster}} }
              authentication: {type: scram-sha-512, rotation: {gracePeriod: 1m} }
              acls:
                - {resource: {type: topic, name: {{LoadTopic}}, patternType: prefixed}, operations: [Read, Write]}
                - {resource: {type: transactionalId, name: {{User}} }, operations: [Write]}
                - {resource: {type: group, name: {{User}} }, operations: [Read]}
                - {resource: {type: group, name: verification}, operations: [Read]}
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaUser
            metadata: {name: {{Observer}}, namespace: {{Namespace}} }
            spec:
              clusterRef: {name: {{Cluster}} }
              authentication: {type: scram-sha-512}
              acls:
                - {resource: {type: topic, name: "*"}, operations: [Describe, DescribeConfigs]}
                - {resource: {type: cluster}, operations: [Describe, DescribeConfigs]}
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: {{LoadTopic}}, namespace: {{Namespace}} }
            spec:
              clusterRef: {name: {{Cluster}} }
              partitions: 3
              replicationFactor: 3
              config: {retention.ms: 604800000}
            """;
}
