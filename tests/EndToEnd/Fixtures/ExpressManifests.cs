namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>The manifests of the <c>express</c> cluster, which the tests change while it is in use.</summary>
internal static class ExpressManifests
{
    /// <summary>
    /// Returns the cluster, which has an external listener for the load, and the topic that the load uses.
    /// </summary>
    public static string All(string version, int controllers, int brokers) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaCluster
            metadata: {name: express, namespace: express}
            spec:
              version: {{version}}
              controllers:
                replicas: {{controllers}}
                storage: {volumes: [{id: 0, size: 1Gi}], reclaimPolicy: Delete}
                resources: {requests: {cpu: 50m, memory: 384Mi} }
                jvm: {heap: 256Mi}
              brokers:
                replicas: {{brokers}}
                storage: {volumes: [{id: 0, size: 1Gi}], reclaimPolicy: Delete}
                resources: {requests: {cpu: 50m, memory: 384Mi} }
                jvm: {heap: 256Mi}
              listeners:
                - {name: plain, port: 9092}
                - {name: open, port: 9094, type: nodeport}
              config: {default.replication.factor: 3, min.insync.replicas: 2}
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: parcels, namespace: express}
            spec: {clusterRef: {name: express}, partitions: 3, replicationFactor: 3}

            """;
}
