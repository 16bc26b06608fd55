using System.Collections.Immutable;
using GitOpsKafka.Tests.EndToEnd.Fixtures;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Schedule;

/// <summary>What one commit of a chaos run declares. Immutable.</summary>
/// <param name="HasDedicatedControllers">
/// False selects three combined nodes, which start sooner but cannot be scaled or have a pool.
/// </param>
internal sealed record DesiredPlatform(bool HasDedicatedControllers)
{
    public const string Namespace = "streaming";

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

    public string Version { get; init; } = OldVersion;

    /// <summary>Whether the upgrade needs an approval before its finalization, so that it can be reverted.</summary>
    public bool IsFinalizationHeld { get; init; }

    /// <summary>The number of brokers, including the one in the pool.</summary>
    public int Brokers { get; init; } = 3;

    /// <summary>The ID of the only volume of the brokers.</summary>
    public int BrokerVolume { get; init; }

    public int StaticValue { get; init; } = 500;

    public int DynamicValue { get; init; } = 15_000;

    /// <summary>The value of a label of the cluster, which has no effect on Kafka.</summary>
    public int Revision { get; init; }

    public int CaRotations { get; init; }

    public int PasswordRotations { get; init; }

    public ImmutableSortedDictionary<string, DesiredTopic> Topics { get; init; } =
        ImmutableSortedDictionary
            .Create<string, DesiredTopic>(StringComparer.Ordinal)
            .Add(LoadTopic, new DesiredTopic(Partitions: 3, RetentionDays: 7));

    /// <summary>The node IDs of the voters.</summary>
    public IReadOnlyList<int> Voters => HasDedicatedControllers ? [1000, 1001, 1002] : [0, 1, 2];

    /// <summary>The value of the user's rotation annotation, or null if no rotation was requested.</summary>
    public string? PasswordRotation => PasswordRotations == 0 ? null : $"rotation-{PasswordRotations}";

    public IReadOnlyList<int> BrokerIds =>
        HasDedicatedControllers ? [.. Enumerable.Range(0, DefaultPoolSize), PoolBrokerId] : Voters;

    private int DefaultPoolSize => HasDedicatedControllers ? Brokers - 1 : Brokers;

    private string Pool => $"{{name: extra, firstId: {PoolBrokerId}, replicas: 1, {NodeSettings(BrokerVolume)} }}";

    public string ToYaml() => string.Join("\n---\n", [ClusterYaml(), UsersYaml(), .. Topics.Select(TopicYaml)]) + "\n";

    /// <summary>
    /// Each machine is a rack, so it has one replica of each partition even if it runs two brokers. The load uses the
    /// listener <c>login</c>. The observer uses <c>monitor</c>, which has no TLS, so that it outlasts a rotation of the CA.
    /// </summary>
    private string ClusterYaml() =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaCluster
            metadata:
              name: {{Cluster}}
              namespace: {{Namespace}}
              labels: {example.com/revision: '{{Revision}}'}
              {{(CaRotations == 0 ? "" : $"annotations: {{gitopskafka.io/rotate-ca: 'cluster:{CaRotations}'}}")}}
            spec:
              version: {{Version}}
              allowDataLoss: true
              {{(IsFinalizationHeld ? "upgrade: {finalize: Manual}" : "")}}
              {{(HasDedicatedControllers ? $"controllers: {{replicas: 3, {NodeSettings(0)} }}" : "")}}
              brokers: {replicas: {{DefaultPoolSize}}, {{NodeSettings(BrokerVolume)}} }
              {{(HasDedicatedControllers ? $"brokerPools: [{Pool}]" : "")}}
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
                {{StaticSetting}}: {{StaticValue}}
                {{DynamicSetting}}: {{DynamicValue}}
            """;

    private static string NodeSettings(int volume) =>
        $"storage: {{volumes: [{{id: {volume}, size: 1Gi, growth: {{maxSize: 2Gi}} }}]}}, "
        + "resources: {requests: {cpu: 50m, memory: 384Mi} }, jvm: {heap: 256Mi}";

    private string UsersYaml() =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaUser
            metadata:
              name: {{User}}
              namespace: {{Namespace}}
              {{(PasswordRotation is null ? "" : $"annotations: {{gitopskafka.io/rotate: {PasswordRotation}}}")}}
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
            """;

    private static string TopicYaml(KeyValuePair<string, DesiredTopic> topic) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: {{topic.Key}}, namespace: {{Namespace}} }
            spec:
              clusterRef: {name: {{Cluster}} }
              partitions: {{topic.Value.Partitions}}
              replicationFactor: 3
              config: {retention.ms: {{topic.Value.RetentionMs}} }
            """;
}
