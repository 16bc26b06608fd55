using System.Collections.Immutable;
using GitOpsKafka.Platform.Certificates;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Tests.Simulation.Backups;
using GitOpsKafka.Tests.Simulation.Histories;

namespace GitOpsKafka.Tests.Simulation.Users;

public sealed class LostPasswordTests
{
    private readonly BackupPlatform _platform = new();

    [Theory]
    [InlineData("{type: scram-sha-512}")]
    [InlineData("{type: scram-sha-512, rotation: {gracePeriod: 5m} }")]
    public void Password_is_set_again_each_time_a_broker_of_a_rolling_restart_loses_it(string authentication) =>
        _platform.Run(async () =>
        {
            await _platform.CommitAsync("cluster.yaml", ManifestsWith(authentication));
            await _platform.WaitAsync(minutes: 2);
            var secret = await _platform.FindAsync(new ObjectKey(ResourceType.Secrets, "streaming", "checkout"));
            var password = SecretText.Read(secret, "password")!;
            var kafka = _platform.Environment.Kafka.Cluster(ResourceKey.Of("KafkaCluster", "streaming", "orders"));

            for (var restart = 1; restart <= 3; restart++)
            {
                kafka.LosePasswords();
                Assert.False(kafka.Accepts("checkout", password));
                await _platform.WaitAsync(seconds: 35);
                Assert.True(kafka.Accepts("checkout", password), $"The password is missing after restart {restart}.");
            }
        });

    private static string ManifestsWith(string authentication) =>
        new ClusterManifest("orders", 0, 1, "4.2.1", ImmutableSortedDictionary<string, string>.Empty).ToYaml()
        + $$"""
              listeners: [{name: login, port: 9093, authentication: {type: scram-sha-512} }]
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaUser
            metadata: {name: checkout, namespace: streaming}
            spec:
              clusterRef: {name: orders}
              authentication: {{authentication}}

            """;
}
