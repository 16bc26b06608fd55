using GitOpsKafka.Cli.Demo;

namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>Manifests as a platform team writes them.</summary>
internal static class Manifests
{
    /// <summary>
    /// Returns a throwaway cluster with manual rebalancing. The pods are simulated and one real broker stands in for
    /// all of them, so no data can be moved to new brokers.
    /// </summary>
    /// <param name="security">The lines with <c>internalTls</c>, <c>authorization</c> and <c>listeners</c>.</param>
    public static string Cluster(
        string name,
        int brokers = 3,
        string version = "4.2.1",
        string config = "default.replication.factor: 3, min.insync.replicas: 2",
        string security = OpenCluster.Lines
    ) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaCluster
            metadata: {name: {{name}}, namespace: streaming}
            spec:
              version: {{version}}
              controllers: {replicas: 3, storage: {ephemeral: true} }
              brokers: {replicas: {{brokers}}, storage: {ephemeral: true} }
              rebalance: {onScaleOut: Manual}
              allowDataLoss: true
              config: { {{config}} }

            """ + security;

    public static string Topic(string name, int partitions = 6, string config = "", int replicationFactor = 1) =>
        DemoManifests.Embedded.Topic(name, partitions, replicationFactor, config);
}
