namespace GitOpsKafka.Tests.Support.Scenarios;

/// <summary>The manifests of a migration from an external cluster, as the mirroring guide describes it.</summary>
internal static class MirrorManifests
{
    /// <summary>The target cluster and its users. Its topic has another retention than the one in the source.</summary>
    public const string Target = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaCluster
        metadata: {name: payments, namespace: streaming}
        spec:
          version: 4.3.1
          allowDataLoss: true
          controllers:
            replicas: 1
            storage: {volumes: [{id: 0, size: 1Gi}]}
            resources: {requests: {cpu: 50m, memory: 128Mi}}
            jvm: {heap: 256Mi}
          brokers:
            replicas: 1
            storage: {volumes: [{id: 0, size: 1Gi}]}
            resources: {requests: {cpu: 50m, memory: 384Mi}}
            jvm: {heap: 256Mi}
          listeners:
            - {name: login, port: 9093, tls: true, authentication: {type: scram-sha-512}}
            - {name: outside, port: 9094, type: nodeport, tls: true, authentication: {type: scram-sha-512}}
          internalTls: true
          authorization: {type: simple}
          config: {offsets.topic.replication.factor: 1, offsets.topic.num.partitions: 4}
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaUser
        metadata: {name: mover, namespace: streaming}
        spec:
          clusterRef: {name: payments}
          authentication: {type: scram-sha-512}
          acls:
            - {resource: {type: group, name: mover}, operations: [Read]}
            - resource: {type: topic, name: mover-, patternType: prefixed}
              operations: [Create, DescribeConfigs, Read, Write]
            - resource: {type: topic, name: orders., patternType: prefixed}
              operations: [Create, Alter, Read, Write]
            - {resource: {type: topic, name: mm2-offset-syncs.legacy.internal}, operations: [Create, Read, Write]}
            - {resource: {type: topic, name: legacy.checkpoints.internal}, operations: [Create, Read, Write]}
            - {resource: {type: group, name: billing, patternType: prefixed}, operations: [Read]}
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaUser
        metadata: {name: billing, namespace: streaming}
        spec:
          clusterRef: {name: payments}
          authentication: {type: scram-sha-512}
          acls:
            - {resource: {type: topic, name: orders.v1}, operations: [Read, Write]}
            - {resource: {type: group, name: billing}, operations: [Read]}
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: orders.v1, namespace: streaming}
        spec:
          clusterRef: {name: payments}
          partitions: 3
          replicationFactor: 1
          config: {retention.ms: 172800000}
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaConnect
        metadata: {name: mover, namespace: streaming}
        spec:
          clusterRef: {name: payments}
          userRef: {name: mover}
          restApi: {protection: networkPolicy}
          secrets: [{name: legacy-mirror}]
          config: {offset.flush.interval.ms: 5000, offset.storage.partitions: 1, status.storage.partitions: 1}
          resources: {requests: {cpu: 50m, memory: 384Mi}}
          jvm: {heap: 256Mi}

        """;

    public const string Mirror = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaMirror
        metadata: {name: legacy, namespace: streaming}
        spec:
          connectRef: {name: mover}
          sourceRef: {kind: ExternalKafkaCluster, name: legacy}
          topics: {include: [orders.*], exclude: ["*.drafts"]}
          groups: {include: [billing*]}

        """;

    public static string Source(string address) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: ExternalKafkaCluster
            metadata: {name: legacy, namespace: streaming}
            spec:
              mode: Observe
              connection:
                bootstrapServers: "{{address}}"
                tls: {caSecretRef: {name: legacy-login, key: ca.crt} }
                authentication: {type: plain, secretRef: {name: legacy-login} }

            """;
}
