using GitOpsKafka.Tests.Simulation.Backups;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

/// <summary>A setting that kubectl adds to a resource from Git stays there, but Kafka does not have it.</summary>
public sealed class ForeignFieldTests
{
    private readonly BackupPlatform _platform = new() { HasBackup = false };

    [Theory]
    [InlineData("partitions: 1, config: {retention.ms: 120000}", null)]
    [InlineData("partitions: 1", "60000")]
    public void Added_default_retention_does_not_hide_the_data_loss_of_a_commit(string fields, string? retention) =>
        _platform.Run(async () =>
        {
            await AddWithKubectlAsync("KafkaCluster", "orders", "log.retention.ms");

            await _platform.CommitAsync(RetentionManifests.File, RetentionManifests.With(fields, retention));

            Assert.Contains(
                _platform
                    .Events.OfType<PlatformEvent.ChangeRequested>()
                    .Where(request => request.Operation == ChangeOperation.Update)
                    .SelectMany(request => request.Effects),
                effect => effect.Risk == RiskClass.DataLoss
            );
        });

    [Fact]
    public void Added_setting_does_not_hide_drift_in_Kafka() =>
        _platform.Run(async () =>
        {
            await AddWithKubectlAsync("KafkaTopic", "orders.v1", "retention.ms");
            var kafka = _platform.Environment.Kafka.For(ResourceKey.Of("KafkaCluster", "streaming", "orders"));

            await kafka.AlterTopicConfigAsync(
                "orders.v1",
                new Dictionary<string, string?> { ["cleanup.policy"] = "compact" },
                default
            );
            await _platform.WaitAsync(minutes: 1);

            Assert.Single(_platform.Events.OfType<PlatformEvent.DriftDetected>());
            Assert.Empty((await kafka.DescribeTopicsAsync(["orders.v1"], default))["orders.v1"].Config);
        });

    [Fact]
    public void Adopted_setting_is_removed_by_the_commit_that_omits_it() =>
        _platform.Run(async () =>
        {
            await AddWithKubectlAsync("KafkaTopic", "orders.v1", "segment.ms");
            var adopted = RetentionManifests.With("partitions: 1, config: {segment.ms: '60000'}");
            await _platform.CommitAsync(RetentionManifests.File, adopted);

            await _platform.CommitAsync(RetentionManifests.File, RetentionManifests.With());

            var topic = (await _platform.FindAsync(ResourceKey.Of("KafkaTopic", "streaming", "orders.v1")))!;
            Assert.Null(topic.At("spec", "config", "segment.ms"));
            Assert.True(topic.IsConditionTrue("Ready"));
        });

    private async Task AddWithKubectlAsync(string kind, string name, string setting)
    {
        await _platform.CommitAsync(RetentionManifests.File, RetentionManifests.With());
        await _platform.ApplyAsync(
            ResourceKinds.Get(kind).Type,
            $$"""{"metadata": {"name": "{{name}}", "namespace": "streaming"}, "spec": {"config": {"{{setting}}": "60000"} } }"""
        );
        await _platform.WaitAsync(minutes: 1);
    }
}
