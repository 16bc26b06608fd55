using GitOpsKafka.Core.Kinds.Backups;

namespace GitOpsKafka.Tests.Simulation.Backups;

/// <summary>Tests the backup of an external cluster with the real reconciler and worker.</summary>
public sealed class ExternalBackupTests
{
    private const string ClusterYaml = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: ExternalKafkaCluster
        metadata: {name: legacy, namespace: streaming}
        spec:
          mode: Observe
          connection:
            bootstrapServers: kafka.example.com:9093
            tls: {}
            authentication: {type: scram-sha-512, secretRef: {name: backup}}

        """;

    private const string BackupYaml = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaBackup
        metadata: {name: legacy, namespace: streaming}
        spec:
          clusterRef: {kind: ExternalKafkaCluster, name: legacy}
          storage: {volume: {claimName: backups}}
          drill: {interval: 7d}

        """;

    private static readonly ResourceKey Key = ResourceKey.Of(KafkaBackup.KindName, "streaming", "legacy");

    private readonly BackupPlatform _platform = new() { HasBackup = false };

    [Fact]
    public void Pod_of_a_suspended_backup_receives_the_switch_to_Observe() =>
        _platform.Run(async () =>
        {
            const string Observed = $"{ClusterYaml}  clusterId: abc\n---\n{BackupYaml}";
            await _platform.CommitAsync("legacy.yaml", Observed.Replace("Observe", "Manage", StringComparison.Ordinal));
            await _platform.WaitAsync(minutes: 1);
            Assert.False(_platform.Environment.Backups.Of(Key).External!.IsReadOnly);
            await _platform.ApplyAsync(
                ResourceKinds.Backups,
                """
                {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaBackup", "metadata":
                  {"name": "legacy", "namespace": "streaming", "annotations": {"gitopskafka.io/suspend": "true"}}}
                """
            );
            var generation = (await _platform.FindStatefulSetAsync(Key))!.Generation;

            await _platform.CommitAsync("legacy.yaml", Observed);

            Assert.Equal(generation, (await _platform.FindStatefulSetAsync(Key))!.Generation);
            Assert.True(_platform.Environment.Backups.Of(Key).External!.IsReadOnly);
        });

    [Fact]
    public void Pod_receives_the_names_of_the_declared_topics() =>
        _platform.Run(async () =>
        {
            const string Topic = """
                apiVersion: gitopskafka.io/v1alpha1
                kind: KafkaTopic
                metadata: {name: invoices, namespace: streaming}
                spec: {clusterRef: {kind: ExternalKafkaCluster, name: legacy}, topicName: Invoices_V1}
                """;
            await _platform.CommitAsync("legacy.yaml", $"{ClusterYaml}  clusterId: abc\n---\n{BackupYaml}---\n{Topic}");
            await _platform.WaitAsync(minutes: 1);

            Assert.Equal(["Invoices_V1"], _platform.Environment.Backups.Of(Key).ExpectedTopics);
        });

    [Fact]
    public void Pods_start_after_the_cluster_ID_is_pinned_and_the_status_reports_what_is_not_allowed() =>
        _platform.Run(async () =>
        {
            await _platform.CommitAsync("legacy.yaml", $"{ClusterYaml}---\n{BackupYaml}");
            Assert.Null(await _platform.FindStatefulSetAsync(Key));
            Assert.EndsWith("pinned its cluster ID", await _platform.ConditionAsync(Key), StringComparison.Ordinal);

            await _platform.CommitAsync("legacy.yaml", $"{ClusterYaml}  clusterId: abc\n---\n{BackupYaml}");
            await _platform.WaitAsync(minutes: 1);
            _platform.Environment.Backups.Of(Key).TakeCheckpoint();
            await _platform.WaitAsync(seconds: 30);

            Assert.StartsWith("True BackupRunning", await _platform.ConditionAsync(Key));
            Assert.StartsWith("False DrillNotAllowed", await _platform.ConditionAsync(Key, "DrillHealthy"));
            Assert.StartsWith("True AccessIncluded", await _platform.ConditionAsync(Key, "AclsAndQuotasIncluded"));
        });
}
