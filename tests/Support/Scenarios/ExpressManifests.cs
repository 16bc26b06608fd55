namespace GitOpsKafka.Tests.Support.Scenarios;

/// <summary>The manifests of the <c>express</c> cluster, which the tests change while it is in use.</summary>
internal static class ExpressManifests
{
    /// <summary>The pod of broker 50, which is the only one in the pool of <see cref="Production"/>.</summary>
    public const string PoolBroker = "express-brokers-extra-0";

    private const string OpenListeners = """
          listeners:
            - {name: plain, port: 9092, tls: false, authentication: {type: none} }
            - {name: open, port: 9094, type: nodeport, tls: false, authentication: {type: none} }
          internalTls: false
          authorization: {type: none}
        """;

    private const string ProductionFields = """
          brokerPools:
          - name: extra
            firstId: 50
            replicas: 1
            storage: {volumes: [{id: 0, size: 1Gi}], reclaimPolicy: Delete}
            resources: {requests: {cpu: 50m, memory: 384Mi} }
            jvm: {heap: 256Mi}
          rack: {topologyKey: topology.kubernetes.io/zone}
          internalTls: true
          authorization: {type: simple}
          listeners:
            - {name: inner, port: 9092, tls: true, authentication: {type: mtls} }
            - {name: clients, port: 9094, type: nodeport, tls: true, authentication: {type: mtls} }
        """;

    private const string User = """
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaUser
        metadata: {name: courier, namespace: express}
        spec:
          clusterRef: {name: express}
          authentication: {type: mtls}
          acls:
            - {resource: {type: topic, name: "*"}, operations: [Create, DescribeConfigs, Read, Write]}
            - {resource: {type: group, name: "*"}, operations: [Read]}
            - {resource: {type: transactionalId, name: "*"}, operations: [Write]}
            - {resource: {type: cluster}, operations: [Describe, DescribeConfigs]}

        """;

    /// <summary>
    /// Returns <see cref="All"/> with internal TLS, ACLs, racks and the user <c>courier</c>. One of the brokers is in a
    /// pool, and every listener requires a certificate.
    /// </summary>
    public static string Production(string version, int controllers, int brokers) =>
        All(version, controllers, brokers - 1).Replace(OpenListeners, ProductionFields, StringComparison.Ordinal)
        + User;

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
              allowDataLoss: true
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
                - {name: plain, port: 9092, tls: false, authentication: {type: none} }
                - {name: open, port: 9094, type: nodeport, tls: false, authentication: {type: none} }
              internalTls: false
              authorization: {type: none}
              config: {default.replication.factor: 3, min.insync.replicas: 2}
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: parcels, namespace: express}
            spec: {clusterRef: {name: express}, partitions: 3, replicationFactor: 3}

            """;
}
