using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Tests.Simulation.Backups;
using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Simulation.Users;

public sealed class LostPasswordTests
{
    private readonly BackupPlatform _platform = new() { HasBackup = false };

    [Theory]
    [SoakData("{type: scram-sha-512}")]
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

    [Fact]
    public void Repair_does_not_bring_back_a_password_that_was_replaced() =>
        _platform.Run(async () =>
        {
            await _platform.CommitAsync("cluster.yaml", ManifestsWith("{type: scram-sha-512}"));
            await _platform.WaitAsync(minutes: 2);
            var secret = await _platform.FindAsync(new ObjectKey(ResourceType.Secrets, "streaming", "checkout"));
            var cluster = ResourceKey.Of("KafkaCluster", "streaming", "orders");
            var kafka = _platform.Environment.Kafka;
            await kafka.For(cluster).SetPasswordAsync("checkout", new Password("second"), 4096, default);

            kafka.Cluster(cluster).LosePasswords();
            await _platform.WaitAsync(minutes: 2);

            Assert.False(kafka.Cluster(cluster).Accepts("checkout", SecretText.Read(secret, "password")!));
            var user = await _platform.FindAsync(new ObjectKey(ResourceKinds.Users, "streaming", "checkout"));
            Assert.False(user!.IsConditionTrue("Ready"));
        });

    [Fact]
    public void Rolling_restart_stops_no_broker_while_another_lacks_a_password() =>
        _platform.Run(async () =>
        {
            await _platform.CommitAsync("cluster.yaml", ManifestsWith("{type: scram-sha-512}"));
            await _platform.WaitAsync(minutes: 2, seconds: 7);
            var kafka = _platform.Environment.Kafka.Cluster(ResourceKey.Of("KafkaCluster", "streaming", "orders"));
            var earlierEvents = _platform.Events.Count();

            kafka.LosePasswords();
            await _platform.CommitAsync("cluster.yaml", ManifestsWith("{type: scram-sha-512}", version: "4.3.1"));

            var events = _platform.Events.Skip(earlierEvents).ToList();
            var repair = events.FindIndex(found => found is PlatformEvent.ChangeApplied { Resource.Kind: "KafkaUser" });
            var restart = events.FindIndex(found =>
                found is PlatformEvent.ChangeProgressed progress
                && progress.Step.StartsWith("restart ", StringComparison.Ordinal)
            );
            Assert.InRange(repair, 0, restart);
        });

    [Theory]
    [InlineData(
        "namespace: streaming}\nspec:\n  clusterRef",
        "namespace: streaming, annotations: {gitopskafka.io/rotate: now}}\nspec:\n  clusterRef"
    )]
    [InlineData(
        "}\nspec:\n  clusterRef: {name: orders}\n  authentication:",
        ", annotations: {gitopskafka.io/approve: authentication=none until 2099-01-01}}\nspec:\n  clusterRef: {name: orders}\n  #"
    )]
    public void Retired_password_is_revoked_although_the_responding_broker_has_lost_it(
        string text,
        string replacement
    ) =>
        _platform.Run(async () =>
        {
            var manifests = ManifestsWith("{type: scram-sha-512, rotation: {gracePeriod: 5m} }");
            await _platform.CommitAsync("cluster.yaml", manifests);
            await _platform.WaitAsync(minutes: 2, seconds: 7);
            var kafka = _platform.Environment.Kafka.Cluster(ResourceKey.Of("KafkaCluster", "streaming", "orders"));
            Assert.True(kafka.HasPassword("checkout"));

            // A rotation sets the current password again, so the broker loses it a second time.
            kafka.LosePasswords(onRespondingBroker: true);
            await _platform.CommitAsync("cluster.yaml", manifests.Replace(text, replacement, StringComparison.Ordinal));
            kafka.LosePasswords(onRespondingBroker: true);
            await _platform.WaitAsync(minutes: 7);

            Assert.False(kafka.HasPassword("checkout"));
        });

    private static string ManifestsWith(string authentication, string version = "4.2.1") =>
        new ClusterManifest("orders", 0, 1, version, ImmutableSortedDictionary<string, string>.Empty)
        {
            Security = OpenCluster.LinesWithoutListeners,
        }.ToYaml()
        + $$"""
              listeners: [{name: login, port: 9093, tls: false, authentication: {type: scram-sha-512} }]
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaUser
            metadata: {name: checkout, namespace: streaming}
            spec:
              clusterRef: {name: orders}
              authentication: {{authentication}}

            """;
}
