namespace GitOpsKafka.Tests.Support.Scenarios;

/// <summary>The manifests of the <c>ledger</c> cluster, which uses TLS for both internal and client traffic.</summary>
internal static class LedgerManifests
{
    /// <summary>
    /// Returns a cluster with the minimum number of nodes, mutual TLS between them, and authorization.
    /// </summary>
    /// <param name="deleteDelay">The value of a dynamic broker setting, in milliseconds.</param>
    public static string Cluster(string deleteDelay) =>
        $$$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaCluster
            metadata: {name: ledger, namespace: shops}
            spec:
              version: 4.3.1
              allowDataLoss: true
              controllers:
                replicas: 1
                storage: {volumes: [{id: 0, size: 1Gi}]}
                resources: {requests: {cpu: 50m, memory: 384Mi}}
                jvm: {heap: 256Mi}
              brokers:
                replicas: 1
                storage: {volumes: [{id: 0, size: 1Gi}]}
                resources: {requests: {cpu: 50m, memory: 384Mi}}
                jvm: {heap: 256Mi}
              internalTls: true
              listeners:
                - {name: tls, port: 9093, tls: true, authentication: {type: mtls}}
              authorization: {type: simple}
              config:
                default.replication.factor: 1
                min.insync.replicas: 1
                offsets.topic.replication.factor: 1
                transaction.state.log.replication.factor: 1
                transaction.state.log.min.isr: 1
                log.segment.delete.delay.ms: {{{deleteDelay}}}

            """;

    /// <summary>A topic in the cluster.</summary>
    public const string Topic = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: postings.v1, namespace: shops}
        spec:
          clusterRef: {name: ledger}
          partitions: 3
          replicationFactor: 1
          config: {retention.ms: 86400000}

        """;
}
