namespace GitOpsKafka.Tests.Support.Scenarios;

/// <summary>
/// The manifests of the <c>library</c> cluster, whose volumes are expanded, and of an unrelated topic in its namespace.
/// </summary>
internal static class LibraryManifests
{
    /// <summary>
    /// Returns a cluster with one controller and one broker. The broker's volume is deleted with the cluster.
    /// </summary>
    public static string Cluster(string size) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaCluster
            metadata: {name: library, namespace: books}
            spec:
              version: 4.3.1
              allowDataLoss: true
              internalTls: false
              authorization: {type: none}
              listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none} }]
              controllers:
                replicas: 1
                storage: {volumes: [{id: 0, size: "{{size}}"}]}
                resources: {requests: {cpu: 50m, memory: 384Mi} }
                jvm: {heap: 256Mi}
              brokers:
                replicas: 1
                storage: {volumes: [{id: 0, size: "{{size}}"}], reclaimPolicy: Delete}
                resources: {requests: {cpu: 50m, memory: 384Mi} }
                jvm: {heap: 256Mi}
              config: {auto.create.topics.enable: true, default.replication.factor: 1, offsets.topic.replication.factor: 1}

            """;

    /// <summary>A topic that refers to a cluster that is never created.</summary>
    public const string CatalogTopic = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: catalogue.v1, namespace: books}
        spec: {clusterRef: {name: annex}, partitions: 1, replicationFactor: 1}

        """;
}
