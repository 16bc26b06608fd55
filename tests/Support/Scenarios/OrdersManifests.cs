namespace GitOpsKafka.Tests.Support.Scenarios;

/// <summary>The manifests of the <c>orders</c> cluster, which many tests share, and of its topics.</summary>
internal static class OrdersManifests
{
    /// <summary>The cluster. Its volumes, heap and resource requests equal those in Floor/nodes.yaml.</summary>
    public const string Cluster = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaCluster
        metadata: {name: orders, namespace: streaming}
        spec:
          version: 4.3.1
          allowDataLoss: true
          internalTls: false
          authorization: {type: none}
          listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none} }]
          controllers:
            replicas: 3
            storage: {volumes: [{id: 0, size: 1Gi}]}
            resources: {requests: {cpu: 50m, memory: 384Mi}}
            jvm: {heap: 256Mi}
          brokers:
            replicas: 3
            storage: {volumes: [{id: 0, size: 1Gi}]}
            resources: {requests: {cpu: 50m, memory: 384Mi}}
            jvm: {heap: 256Mi}
          config: {default.replication.factor: 3, min.insync.replicas: 2}

        """;

    /// <summary>Returns the cluster with additional configuration.</summary>
    /// <param name="settings">Entries to add to <c>spec.config</c>, such as <c>message.max.bytes: 2000000</c>.</param>
    public static string ClusterWith(string settings) =>
        Cluster.Replace("min.insync.replicas: 2}", $"min.insync.replicas: 2, {settings}}}", StringComparison.Ordinal);

    /// <summary>
    /// A copy of the cluster whose volumes are deleted with it, so that each run starts with new volumes.
    /// </summary>
    public static string RushCluster =>
        Cluster
            .Replace("{name: orders, namespace: streaming}", "{name: rush, namespace: rush}", StringComparison.Ordinal)
            .Replace("size: 1Gi}]}", "size: 1Gi}], reclaimPolicy: Delete}", StringComparison.Ordinal);

    public static string Topic(string name) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: {{name}}, namespace: streaming}
            spec:
              clusterRef: {name: orders}
              partitions: 3
              replicationFactor: 3
              config: {min.insync.replicas: 2}

            """;
}
