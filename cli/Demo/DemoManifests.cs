namespace GitOpsKafka.Cli.Demo;

/// <summary>Generates the manifests that the demo commits. Immutable.</summary>
/// <param name="NodeSpec">The fields that controllers and brokers share, as entries of a YAML flow mapping.</param>
internal sealed record DemoManifests(string Namespace, string NodeSpec)
{
    public static DemoManifests Embedded { get; } =
        new(
            "streaming",
            "storage: {volumes: [{id: 0, size: 100Gi}]}, resources: {requests: {cpu: 500m, memory: 4Gi}, "
                + "limits: {memory: 4Gi}}, jvm: {heap: 2Gi}"
        );

    /// <summary>Returns the manifests for a real cluster, with nodes that are small enough for a laptop.</summary>
    public static DemoManifests OnCluster(string @namespace) =>
        new(
            @namespace,
            "storage: {volumes: [{id: 0, size: 1Gi}], reclaimPolicy: Delete}, resources: {requests: {cpu: "
                + "50m, memory: 384Mi}}, jvm: {heap: 256Mi}"
        );

    /// <summary>Builds an object that the demo sends to the API server instead of committing it.</summary>
    public static KubeObject CreateObject(ObjectKey key, JsonObject? spec = null, JsonObject? labels = null)
    {
        var metadata = new JsonObject { ["name"] = key.Name };
        if (labels is not null)
            metadata["labels"] = labels;
        if (key.Namespace.Length > 0)
            metadata["namespace"] = key.Namespace;
        var json = key.Type.NewObject(metadata);
        if (spec is not null)
            json["spec"] = spec;
        return KubeObject.Of(key.Type, json);
    }

    public string Cluster(string version, int brokers) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaCluster
            metadata: {name: orders, namespace: {{Namespace}}}
            spec:
              version: {{version}}
              internalTls: true
              authorization: {type: simple}
              listeners:
                - {name: tls, port: 9093, tls: true, authentication: {type: mtls} }
              controllers: {replicas: 3, {{NodeSpec}}}
              brokers: {replicas: {{brokers}}, {{NodeSpec}}}
              config:
                default.replication.factor: 3
                min.insync.replicas: 2
                offsets.topic.replication.factor: 3
                transaction.state.log.replication.factor: 3
                transaction.state.log.min.isr: 2

            """;

    public string Topic(
        string name,
        int partitions,
        int replicationFactor = 3,
        string config = "retention.ms: 604800000"
    ) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: {{name}}, namespace: {{Namespace}}}
            spec:
              clusterRef: {name: orders}
              partitions: {{partitions}}
              replicationFactor: {{replicationFactor}}
              config: { {{config}} }

            """;
}
