namespace GitOpsKafka.Tests.Support.Scenarios;

/// <summary>The manifests that test an installed GitOpsKafka.</summary>
internal static class TrialManifests
{
    /// <summary>
    /// Returns a minimal cluster with every feature that needs its own RBAC permission: racks, certificates and
    /// volumes. It also returns a topic, a user, and a connector that copies a file to the topic that a Secret names.
    /// The registry and the proxy have no pods, because the nodes lack their image. The initial rebalance delay is 0,
    /// so the only Connect worker does not wait for others.
    /// </summary>
    /// <param name="listener">A second listener, or an empty string.</param>
    public static string All(string size, string listener) =>
        $$$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaCluster
            metadata: {name: trial, namespace: trial}
            spec:
              version: 4.3.1
              allowDataLoss: true
              authorization: {type: none}
              controllers:
                replicas: 1
                storage: {volumes: [{id: 0, size: {{{size}}}}]}
                resources: {requests: {cpu: 50m, memory: 384Mi}}
                jvm: {heap: 256Mi}
              brokers:
                replicas: 1
                storage: {volumes: [{id: 0, size: {{{size}}}}], reclaimPolicy: Delete}
                resources: {requests: {cpu: 50m, memory: 384Mi}}
                jvm: {heap: 256Mi}
              rack: {topologyKey: topology.kubernetes.io/zone}
              internalTls: true
              config: {default.replication.factor: 1, offsets.topic.replication.factor: 1, group.initial.rebalance.delay.ms: 0}
              listeners:
                - {name: plain, port: 9092, tls: false, authentication: {type: none} }
            {{{listener}}}---
            {{{Topic("trial", "retention.ms: 86400000")}}}---
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaUser
            metadata: {name: trial, namespace: trial}
            spec: {clusterRef: {name: trial}, quotas: {producerByteRate: 10Mi}}
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: SchemaRegistry
            metadata: {name: trial, namespace: trial}
            spec: {clusterRef: {name: trial}, replicas: 0}
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaConnect
            metadata: {name: trial, namespace: trial}
            spec:
              clusterRef: {name: trial}
              secrets: [{name: letters}]
              template: {extraEnv: [{name: CLASSPATH, value: /opt/kafka/libs/connect-file-4.3.1.jar}]}
              resources: {requests: {cpu: 50m, memory: 384Mi}}
              jvm: {heap: 256Mi}
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaConnector
            metadata: {name: trial, namespace: trial}
            spec:
              connectRef: {name: trial}
              class: org.apache.kafka.connect.file.FileStreamSourceConnector
              config: {file: /etc/kafka-config/start.sh, topic: "${secrets:letters:topic}"}
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: RestProxy
            metadata: {name: trial, namespace: trial}
            spec: {clusterRef: {name: trial}, replicas: 0}

            """;

    /// <summary>A suspended backup, and a restore whose pod stays pending because its claim does not exist.</summary>
    public const string BackupAndRestore = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaBackup
        metadata: {name: trial, namespace: trial}
        spec: {clusterRef: {name: trial}, suspend: true, storage: {volume: {claimName: missing}}}
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaRestore
        metadata: {name: trial, namespace: trial}
        spec:
          clusterRef: {name: trial}
          storage: {volume: {claimName: missing}}
          topics: {include: [unused]}
          schemas: false

        """;

    /// <summary>A mirror whose source does not exist, so that it needs no second Kafka cluster.</summary>
    public const string Mirror = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaMirror
        metadata: {name: trial, namespace: trial}
        spec:
          connectRef: {name: trial}
          sourceRef: {name: missing}
          topics: {include: [unused]}

        """;

    /// <summary>A listener that needs Services and Ingresses.</summary>
    public const string IngressListener = """
            - name: outside
              port: 9095
              type: ingress
              tls: true
              authentication: {type: none}
              external: {bootstrapHost: kafka.example.com, brokerHost: "kafka-{id}.example.com"}

        """;

    public static string Topic(string name, string config) =>
        $$$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: {{{name}}}, namespace: trial}
            spec: {clusterRef: {name: trial}, partitions: 3, replicationFactor: 1, config: { {{{config}}} }}

            """;

    /// <summary>Returns a GitSource that tracks a folder of a public repository.</summary>
    public static string Source(string url, string path) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: GitSource
            metadata: {name: trial, namespace: trial}
            spec: {url: "{{url}}", path: {{path}} }

            """;

    /// <summary>
    /// Returns an object whose label and owner reference state that it was generated for the <c>trial</c> cluster.
    /// </summary>
    /// <param name="uid">The UID of the cluster.</param>
    public static string Leftover(string apiVersion, string kind, string body, string uid) =>
        $$"""
            apiVersion: {{apiVersion}}
            kind: {{kind}}
            metadata:
              name: left
              namespace: trial
              labels: {left: "yes", gitopskafka.io/cluster: trial}
              ownerReferences: [{apiVersion: gitopskafka.io/v1alpha1, kind: KafkaCluster, name: trial, uid: {{uid}}, controller: true}]
            {{body}}

            """;
}
