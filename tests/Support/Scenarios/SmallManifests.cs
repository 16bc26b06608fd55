namespace GitOpsKafka.Tests.Support.Scenarios;

/// <summary>The manifests of minimal clusters for any Kafka version.</summary>
internal static class SmallManifests
{
    /// <summary>Returns the smallest cluster that has nodes of each role, and one topic.</summary>
    /// <param name="quorum">Either <c>controllers</c> or <c>zookeeper</c>.</param>
    /// <param name="download">The value of <c>jmxExporterDownload</c>.</param>
    public static string All(string name, string version, string quorum, string download = "{}") =>
        $$$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaCluster
            metadata: {name: {{{name}}}, namespace: versions}
            spec:
              version: {{{version}}}
              allowDataLoss: true
              internalTls: false
              authorization: {type: none}
              listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none} }]
              {{{quorum}}}:
                replicas: {{{(quorum == "zookeeper" ? 3 : 1)}}}
                storage: {volumes: [{id: 0, size: 1Gi}]}
                resources: {requests: {cpu: 50m, memory: 128Mi}}
                jvm: {heap: {{{(quorum == "zookeeper" ? "64Mi" : "256Mi")}}}}
              brokers:
                replicas: 1
                storage: {volumes: [{id: 0, size: 1Gi}]}
                resources: {requests: {cpu: 50m, memory: 384Mi}}
                jvm: {heap: 256Mi}
              config: {offsets.topic.replication.factor: 1}
              metrics: {jmxExporter: true, jmxExporterDownload: {{{download}}} }
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: {{{name}}}, namespace: versions}
            spec:
              clusterRef: {name: {{{name}}}}
              partitions: 3
              replicationFactor: 1

            """;
}
