using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Approvals;

/// <summary>An external server whose manifest has no mode never starts to be written, and never stops either.</summary>
public sealed class OmittedModeTests
{
    private const string Server = $$"""
        apiVersion: gitopskafka.io/v1alpha1
        kind: ExternalKafkaCluster
        metadata: {name: legacy, namespace: streaming}
        spec:
          connection: {bootstrapServers: "{{ExternalHosts.Kafka}}:9092"}

        """;

    private const string Topic = """
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: refunds, namespace: streaming}
        spec: {clusterRef: {kind: ExternalKafkaCluster, name: legacy}, partitions: 1, replicationFactor: 1}

        """;

    [Theory]
    [InlineData(null, false)]
    [SoakData("Observe", false)]
    [InlineData("Manage", true)]
    public void Server_without_a_mode_is_managed_only_if_it_was_before(string? earlier, bool isManaged) =>
        GuardedPlatform.Run(async platform =>
        {
            if (earlier is not null)
                await platform.CommitAsync("legacy.yaml", $"{Server}  mode: {earlier}\n");

            await platform.CommitAsync("legacy.yaml", Server + Topic);

            var kafka = platform.Platform.Environment.Kafka.Cluster(SimulatedServers.KeyOfKafkaAt(ExternalHosts.Kafka));
            Assert.Equal(isManaged, kafka.Topics.Find("refunds") is not null);
        });
}
