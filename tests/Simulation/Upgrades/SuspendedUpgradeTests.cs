using GitOpsKafka.Tests.Simulation.Operations;

namespace GitOpsKafka.Tests.Simulation.Upgrades;

public sealed class SuspendedUpgradeTests
{
    [Theory]
    [InlineData("true", "4.3.1")]
    [InlineData("false", "4.2.l")]
    public void Upgrade_is_not_finalized_while_a_rollback_is_blocked_or_rejected(string suspend, string version) =>
        OperatedCluster.Run(SpecOf("4.2.1"), async cluster =>
        {
            await cluster.PushAsync(SpecOf("4.3.1"));
            await cluster.WaitAsync(minutes: 5);

            await cluster.AnnotateAsync(MetadataKeys.Suspend, suspend);
            await cluster.PushAsync(SpecOf(version));
            await cluster.WaitAsync(minutes: 20);
            Assert.False(IsFinalized());

            await cluster.AnnotateAsync(MetadataKeys.Suspend, "false");
            await cluster.PushAsync(SpecOf("4.3.1"));
            await cluster.WaitUntilAsync(IsFinalized, minutes: 6);

            bool IsFinalized() => cluster.Platform.Writes.Any(write => write.Detail == "raise-features");
        });

    [Fact]
    public void Rejected_rollback_holds_the_finalization_without_the_status_of_the_source() =>
        OperatedCluster.Run(SpecOf("4.2.1"), async cluster =>
        {
            Assert.True(await cluster.Kubernetes.DeleteAsync(RepositoryConfigMap.KeyIn("gitopskafka"), null, default));
            await cluster.PushAsync(SpecOf("4.3.1"));
            await cluster.WaitAsync(minutes: 5);

            await cluster.PushAsync(SpecOf("4.2.l"));
            await cluster.WaitAsync(minutes: 20);
            Assert.False(IsFinalized());

            await cluster.PushAsync(SpecOf("4.3.1"));
            await cluster.WaitUntilAsync(IsFinalized, minutes: 6);

            bool IsFinalized() => cluster.Platform.Writes.Any(write => write.Detail == "raise-features");
        });

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(false, false)]
    public void Queued_finalization_follows_a_fetch(bool isReverted, bool hasStatus) =>
        OperatedCluster.Run(SpecOf("4.2.1"), async cluster =>
        {
            var environment = cluster.Platform.Environment;
            var original = environment.Repository.Files;
            if (!hasStatus)
                await cluster.Kubernetes.DeleteAsync(RepositoryConfigMap.KeyIn("gitopskafka"), null, default);
            await cluster.PushAsync(SpecOf("4.3.1").Replace("soak: 15m", "finalize: Manual", StringComparison.Ordinal));
            await cluster.WaitAsync(minutes: 5);
            environment.LateKind = "KafkaCluster";
            await cluster.ApproveAsync("finalize=4.3.1");
            await cluster.Platform.WaitAsync(TimeSpan.FromSeconds(80));

            // No Git webhook announces this commit.
            if (isReverted)
                cluster.Platform.RestoreCommits([original]);
            environment.LateKind = null;
            await cluster.WaitAsync(minutes: hasStatus ? 1 : 6);

            Assert.Equal(isReverted ? 0 : 1, cluster.Platform.Writes.Count(write => write.Detail == "raise-features"));
        });

    [Fact]
    public void Commit_that_removes_the_soak_finalizes_the_upgrade_within_seconds() =>
        OperatedCluster.Run(SpecOf("4.2.1"), async cluster =>
        {
            await cluster.PushAsync(SpecOf("4.3.1"));
            await cluster.WaitUntilAsync(() => cluster.Status.Contains("the soak time to end"));

            await cluster.PushAsync(SpecOf("4.3.1").Replace("soak: 15m", "finalize: Auto", StringComparison.Ordinal));
            await cluster.Platform.WaitAsync(TimeSpan.FromSeconds(30));

            Assert.Contains(cluster.Platform.Writes, write => write.Detail == "raise-features");
        });

    /// <summary>Only one release has ZooKeeper, so an edited status stands in for the upgrade.</summary>
    [Theory]
    [InlineData("true", "3.9.2")]
    [InlineData("false", "3.9.l")]
    public void Protocol_is_not_raised_while_a_commit_is_blocked_or_rejected(string suspend, string version) =>
        OperatedCluster.Run(OnZooKeeper("3.9.2"), async cluster =>
        {
            var status = cluster.Live.ToNode()["status"]!.DeepClone().AsObject();
            status["metadataVersion"] = "3.8-IV0";
            var options = new ApplyOptions(MetadataKeys.StatusManager);
            await cluster.Kubernetes.ApplyStatusAsync(cluster.Live.ToApplyPatch("status", status), options, default);
            await cluster.WaitAsync(minutes: 8);

            await cluster.AnnotateAsync(MetadataKeys.Suspend, suspend);
            await cluster.PushAsync(OnZooKeeper(version).Replace("15m", "24h", StringComparison.Ordinal));
            await cluster.WaitAsync(minutes: 20);
            Assert.Equal("3.8-IV0", Protocol());

            await cluster.PushAsync(OnZooKeeper("3.9.2"));
            await cluster.AnnotateAsync(MetadataKeys.Suspend, "false");
            await cluster.WaitUntilAsync(() => Protocol() == "3.9-IV0", minutes: 6);

            string? Protocol() => cluster.Live.At("status")?.Text("metadataVersion");
        });

    private static string OnZooKeeper(string version) =>
        SpecOf(version) + ", zookeeper: {replicas: 3, storage: {volumes: [{id: 0, size: 10Gi}]}}";

    private static string SpecOf(string version) =>
        $"version: {version}, upgrade: {{soak: 15m}}, "
        + "brokers: {replicas: 3, storage: {volumes: [{id: 0, size: 10Gi}]}}";
}
