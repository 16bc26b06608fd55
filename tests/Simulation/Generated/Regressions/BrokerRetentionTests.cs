using GitOpsKafka.Tests.Simulation.Operations;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

/// <summary>Brokers get a setting that deletes records only if the newest commit still has it.</summary>
public sealed class BrokerRetentionTests
{
    [Theory]
    [InlineData("log.retention.ms", "60000")]
    [InlineData("log.retention.hours", "1")]
    public void Revert_that_no_webhook_announces_is_fetched(string name, string value) =>
        OperatedCluster.Run(SpecOf(), async cluster =>
        {
            await QueueAsync(cluster, $"{name}: {value}", isReverted: true);

            await AssertWithheldAsync(cluster, name, value);
            Assert.True(cluster.Live.IsConditionTrue("Ready"), $"{cluster.Live.At("status")}");
        });

    [Theory]
    [InlineData("log.retention.ms", "60000", false)]
    [InlineData("log.retention.hours", "1", false)]
    [InlineData("log.retention.ms", "1209600000", true)]
    public void Confirmed_or_harmless_setting_is_applied_promptly(string name, string value, bool isReverted) =>
        OperatedCluster.Run(SpecOf(), async cluster =>
        {
            await QueueAsync(cluster, $"{name}: {value}", isReverted);
            await cluster.Platform.WaitAsync(TimeSpan.FromSeconds(5));

            Assert.True(IsInFile(cluster, name, value));
            Assert.Empty(cluster.Platform.Events.OfType<PlatformEvent.ChangeFailed>());
        });

    [Fact]
    public void Setting_waits_while_the_newest_commit_is_rejected() =>
        OperatedCluster.Run(SpecOf(), cluster => AssertWaitsForValidCommitAsync(cluster, "log.retention.ms", "60000"));

    [Theory]
    [InlineData("log.retention.ms", "60000")]
    [InlineData("log.retention.hours", "1")]
    public void Rejected_commit_is_noticed_without_the_status_of_the_source(string name, string value) =>
        OperatedCluster.Run(SpecOf(), async cluster =>
        {
            Assert.True(await cluster.Kubernetes.DeleteAsync(RepositoryConfigMap.KeyIn("gitopskafka"), null, default));

            await AssertWaitsForValidCommitAsync(cluster, name, value);
        });

    private static async Task AssertWaitsForValidCommitAsync(OperatedCluster cluster, string name, string value)
    {
        var environment = cluster.Platform.Environment;
        environment.LateKind = "KafkaCluster";
        await cluster.PushAsync(SpecOf($"{name}: {value}"));
        await cluster.Platform.WaitAsync(TimeSpan.FromSeconds(10));
        cluster.Platform.RestoreCommits([environment.Repository.Files.Add("typo.yaml", "kind: [")]);
        environment.LateKind = null;
        await AssertWithheldAsync(cluster, name, value);

        await cluster.PushAsync(SpecOf($"{name}: {value}"));
        await cluster.WaitUntilAsync(
            () => IsInFile(cluster, name, value) && cluster.Live.IsConditionTrue("Ready"),
            minutes: 6
        );
    }

    private static async Task QueueAsync(OperatedCluster cluster, string config, bool isReverted)
    {
        var original = cluster.Platform.Environment.Repository.Files;
        cluster.Platform.Environment.LateKind = "KafkaCluster";
        await cluster.PushAsync(SpecOf(config));
        await cluster.Platform.WaitAsync(TimeSpan.FromSeconds(2));
        if (isReverted)
            cluster.Platform.RestoreCommits([original]);
        cluster.Platform.Environment.LateKind = null;
    }

    /// <summary>Checks every second, because the next poll would revert the setting.</summary>
    private static async Task AssertWithheldAsync(OperatedCluster cluster, string name, string value)
    {
        var kafka = cluster.Platform.Environment.Kafka.For(ResourceKinds.ResourceOf(cluster.Live.Key));
        for (var second = 0; second < 150; second++)
        {
            await cluster.Platform.WaitAsync(TimeSpan.FromSeconds(1));
            Assert.False(IsInFile(cluster, name, value), $"a ConfigMap has {name} after {second} s");
            var settings = await kafka.DescribeBrokerConfigsAsync(default);
            Assert.All(settings.Brokers.Values, broker => Assert.Null(broker.GetValueOrDefault(name)?.ClusterWide));
        }
    }

    private static bool IsInFile(OperatedCluster cluster, string name, string value) =>
        cluster
            .Platform.Environment.Kubernetes.Store.List(ResourceType.ConfigMaps, null)
            .Items.Any(found => found.Json.GetRawText().Contains($"{name}={value}\\n", StringComparison.Ordinal));

    private static string SpecOf(string? config = null) =>
        "version: 4.2.1, allowDataLoss: true, brokers: {replicas: 3, storage: {volumes: [{id: 0, size: 10Gi}]}}"
        + (config is null ? "" : ", config: {" + config + "}");
}
