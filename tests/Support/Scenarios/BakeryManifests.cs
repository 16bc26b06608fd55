namespace GitOpsKafka.Tests.Support.Scenarios;

/// <summary>The manifest of the <c>bakery</c> cluster, which the listener tests use.</summary>
internal static class BakeryManifests
{
    /// <summary>
    /// A rack-aware cluster of combined nodes with internal and external listeners for each kind of security. The
    /// initial rebalance delay is 0 because each consumer has its own group, and would otherwise wait 3 s for more
    /// members.
    /// </summary>
    public const string Cluster = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaCluster
        metadata: {name: bakery, namespace: shops}
        spec:
          version: 4.3.1
          allowDataLoss: true
          internalTls: false
          authorization: {type: none}
          brokers:
            replicas: 3
            storage: {volumes: [{id: 0, size: 1Gi}]}
            resources: {requests: {cpu: 50m, memory: 384Mi}}
            jvm: {heap: 256Mi}
          rack: {topologyKey: topology.kubernetes.io/zone}
          listeners:
            - {name: plain, port: 9092, tls: false, authentication: {type: none} }
            - {name: tls, port: 9093, tls: true, authentication: {type: mtls}}
            - {name: inner, port: 9100, tls: true, authentication: {type: none} }
            - {name: login, port: 9101, tls: true, authentication: {type: scram-sha-512}}
            - {name: open, port: 9094, type: nodeport, tls: false, authentication: {type: none} }
            - {name: sealed, port: 9095, type: nodeport, tls: true, authentication: {type: none} }
            - {name: known, port: 9096, type: nodeport, tls: true, authentication: {type: mtls}}
            - {name: scram, port: 9097, type: nodeport, tls: true, authentication: {type: scram-sha-512}}
            - {name: balanced, port: 9098, type: loadbalancer, tls: true, authentication: {type: none} }
            - {name: public, port: 9102, type: nodeport, tls: true, authentication: {type: none}, external: {certificateAndKey: {secretName: bakery-public}}}
            - {name: routed, port: 9099, type: ingress, tls: true, authentication: {type: none}, external: {bootstrapHost: kafka.shops.example, brokerHost: "kafka-{id}.shops.example"}}
          config: {default.replication.factor: 3, min.insync.replicas: 2, group.initial.rebalance.delay.ms: 0}

        """;
}
