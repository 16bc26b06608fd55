using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Migration;
using GitOpsKafka.Tests.Support.Generated.Model;

namespace GitOpsKafka.Tests.Simulation.Operations;

public sealed class MigrationTests
{
    private const string Storage = "storage: {volumes: [{id: 0, size: 10Gi}]}";
    private const string Brokers = $"brokers: {{replicas: 3, {Storage}}}";
    private const string OnZooKeeper = $"version: 3.9.2, zookeeper: {{replicas: 3, {Storage}}}, {Brokers}";
    private const string OnKRaft = $"version: 3.9.2, controllers: {{replicas: 3, {Storage}}}, {Brokers}";
    private const string Automatic = $"{OnKRaft}, upgrade: {{migrationSoak: 1m}}";

    [Fact]
    public void Migration_waits_in_dual_write_mode_for_an_approval_and_keeps_the_cluster_ID() =>
        Run(async cluster =>
        {
            var id = cluster.Live.Status.ClusterId;
            await cluster.PushAsync(OnKRaft);
            await WaitForAsync(cluster, MigrationPhase.DualWrite);
            await cluster.WaitAsync(30);

            Assert.Equal(MigrationPhase.DualWrite, PhaseOf(cluster));
            Assert.True(cluster.Live.IsConditionTrue("Ready"));
            Assert.Equal("FinalizeNotApproved", Assert.Single(Blocks(cluster)).Reason.Code);

            await cluster.ApproveAsync("finalize=kraft");
            await cluster.WaitUntilAsync(() => PhaseOf(cluster) is null);
            await cluster.ApplyAsync(OnKRaft.Replace("3.9.2", "4.3.1"));

            Assert.Equal(id, cluster.Live.Status.ClusterId);
            Assert.StartsWith("4.3", cluster.Live.Status.MetadataVersion);
            Assert.Empty(cluster.NamesOf(ResourceType.Pods, "zookeeper"));
            Assert.Empty(cluster.NamesOf(ResourceType.Services, "zookeeper"));
            Assert.Equal(3, cluster.NamesOf(ResourceType.PersistentVolumeClaims, "zookeeper").Length);
        });

    [Fact]
    public void Plan_names_the_phases_the_restarts_and_the_point_of_no_return() =>
        Run(async cluster =>
        {
            var plan = string.Join(
                "\n",
                (await cluster.PlanAsync(OnKRaft))
                    .Plan.Changes.SelectMany(change => change.Effects)
                    .Select(effect => effect.Describe())
            );

            Assert.Contains("start 3 controllers; restart 3 brokers in migration mode and copy the metadata", plan);
            Assert.Contains("the finalization after that is the point of no return", plan);
        });

    [Fact]
    public void Worker_can_be_killed_in_each_phase_and_the_soak_time_finalizes() =>
        Run(async cluster =>
        {
            await cluster.PushAsync(Automatic);
            foreach (var phase in Enum.GetValues<MigrationPhase>()[1..6])
            {
                await WaitForAsync(cluster, phase);
                cluster.Platform.Kill("worker");
            }

            await cluster.WaitUntilAsync(() => PhaseOf(cluster) is null);
            await cluster.AssertConvergesAsync();
            Assert.Equal([1000, 1001, 1002], cluster.Live.Status.Voters!);
        });

    [Theory]
    [SoakData(MigrationPhase.StartingControllers)]
    [SoakData(MigrationPhase.CopyingMetadata)]
    [SoakData(MigrationPhase.MigratingBrokers)]
    [InlineData(MigrationPhase.DualWrite)]
    public void Revert_rolls_back_and_a_second_migration_succeeds(MigrationPhase phase) =>
        Run(async cluster =>
        {
            var servers = cluster.Pod("zookeeper-0")!.Uid;
            await cluster.PushAsync(OnKRaft);
            await WaitForAsync(cluster, phase);

            await cluster.ApplyAsync(OnZooKeeper);

            Assert.Equal(servers, cluster.Pod("zookeeper-0")!.Uid);
            Assert.Empty(cluster.NamesOf(ResourceType.Pods, "controllers"));
            Assert.Empty(cluster.NamesOf(ResourceType.PersistentVolumeClaims, "controllers"));
            Assert.Null(cluster.Live.Status.Voters);
            await cluster.PushAsync(Automatic);
            await WaitForAsync(cluster, MigrationPhase.Finalizing);
            await cluster.AssertConvergesAsync();
        });

    [Theory]
    [InlineData(MigrationPhase.CopyingMetadata)]
    [SoakData(MigrationPhase.MigratingBrokers)]
    public void Controller_that_loses_its_volume_votes_again(MigrationPhase phase) =>
        Run(async cluster =>
        {
            await cluster.PushAsync(OnKRaft);
            await WaitForAsync(cluster, phase);

            var pod = cluster.Pod("controllers-1")!;
            cluster.Kubernetes.Writer.Remove(pod.Key, pod.Uid);
            cluster.Platform.Environment.Kafka.LoseDisk(pod);

            await WaitForAsync(cluster, MigrationPhase.DualWrite);
            var quorum = await cluster.Admin.DescribeControllersAsync([], default);
            Assert.Equal([1000, 1001, 1002], quorum.Voters.Where(voter => voter.Lag == 0).Select(voter => voter.Id));
        });

    [Fact]
    public void Migration_resumes_if_its_revert_is_reverted() =>
        Run(async cluster =>
        {
            await cluster.PushAsync(OnKRaft);
            await WaitForAsync(cluster, MigrationPhase.DualWrite);
            await cluster.PushAsync(OnZooKeeper);
            await WaitForAsync(cluster, MigrationPhase.RevertingBrokers);

            await cluster.PushAsync(Automatic);

            await WaitForAsync(cluster, MigrationPhase.Finalizing);
            await cluster.AssertConvergesAsync();
        });

    [Fact]
    public void Revert_that_no_webhook_announces_is_fetched_before_the_point_of_no_return() =>
        Run(async cluster =>
        {
            var environment = cluster.Platform.Environment;
            var original = environment.Repository.Files;
            await cluster.PushAsync(OnKRaft);
            await cluster.WaitUntilAsync(() => Blocks(cluster).Any());
            environment.LateKind = "KafkaCluster";
            await cluster.ApproveAsync("finalize=kraft");
            await cluster.Platform.WaitAsync(TimeSpan.FromSeconds(5));

            cluster.Platform.RestoreCommits([original]);
            environment.LateKind = null;

            await WaitForAsync(cluster, MigrationPhase.RevertingBrokers);
        });

    [Fact]
    public void Revert_after_the_point_of_no_return_changes_nothing() =>
        Run(async cluster =>
        {
            await cluster.PushAsync(Automatic);
            await WaitForAsync(cluster, MigrationPhase.Finalizing);
            await cluster.AssertConvergesAsync();
            var pods = cluster.UidsOf(ResourceType.Pods);

            await cluster.PushAsync(OnZooKeeper);
            await cluster.WaitAsync(10);

            Assert.Equal(pods, cluster.UidsOf(ResourceType.Pods));
            Assert.Null(cluster.Live.At("spec", "zookeeper"));
        });

    [Fact]
    public void Upgrade_to_Kafka_4_is_blocked_in_dual_write_mode() =>
        Run(async cluster =>
        {
            await cluster.PushAsync(OnKRaft);
            await WaitForAsync(cluster, MigrationPhase.DualWrite);

            await cluster.PushAsync(OnKRaft.Replace("3.9.2", "4.3.1"));

            await cluster.WaitUntilAsync(() =>
                Blocks(cluster).Any(block => block.Reason.Code == "MigrationInProgress")
            );
            Assert.Equal("3.9.2", cluster.Live.At("spec", "version")?.GetString());
        });

    [Fact]
    public void Other_changes_of_the_commit_are_applied_before_the_controllers_start() =>
        Run(async cluster =>
        {
            await cluster.PushAsync(Automatic.Replace(Brokers, $"brokers: {{replicas: 4, {Storage}}}"));

            await WaitForAsync(cluster, MigrationPhase.StartingControllers);

            Assert.NotEmpty(cluster.Kafka.TopicsOn(3));
            await WaitForAsync(cluster, MigrationPhase.Finalizing);
            await cluster.AssertConvergesAsync();
        });

    [Fact]
    public void Forced_rollback_needs_no_controller() => OperatedCluster.Run(OnZooKeeper, async cluster =>
        {
            await cluster.PushAsync(OnKRaft);
            await WaitForAsync(cluster, MigrationPhase.DualWrite);
            var nodes = cluster.Platform.Environment.Nodes;
            nodes.StartOnly(pod => !pod.Key.Name.Contains("controllers"));
            foreach (var ordinal in (int[])[0, 1, 2])
                nodes.Restart(cluster.Pod($"controllers-{ordinal}")!.Key);

            await cluster.ApproveAsync("rollback=zookeeper");
            await cluster.ApplyAsync(OnZooKeeper);

            // The partitions are unavailable meanwhile, because all brokers restart at once.
            Assert.Empty(cluster.Kafka.MigrationMistakes);
            Assert.Null(PhaseOf(cluster));
            Assert.Empty(cluster.NamesOf(ResourceType.Pods, "controllers"));
        });

    [Fact]
    public void Migration_does_not_start_while_an_annotation_would_force_its_rollback() =>
        Run(async cluster =>
        {
            await cluster.ApproveAsync("rollback=zookeeper");
            await cluster.WaitAsync(1);
            await cluster.PushAsync(OnKRaft);
            await cluster.WaitAsync(10);

            Assert.Empty(cluster.NamesOf(ResourceType.Pods, "controllers"));
            Assert.Contains("rollback=zookeeper to be removed", $"{cluster.Live.At("status")}");

            await cluster.ApproveAsync("finalize=3.9.2");
            await WaitForAsync(cluster, MigrationPhase.DualWrite);
        });

    [Fact]
    public void Migration_to_five_controllers_is_blocked() =>
        Run(async cluster =>
        {
            await cluster.PushAsync(OnKRaft.Replace("controllers: {replicas: 3", "controllers: {replicas: 5"));

            await cluster.WaitUntilAsync(() =>
                Blocks(cluster).Any(block => block.Reason.Explanation.Contains("at most 3"))
            );
            Assert.Empty(cluster.NamesOf(ResourceType.Pods, "controllers"));
        });

    [Fact]
    public void Migrated_cluster_is_recreated_with_its_ID_but_not_on_the_outdated_ZooKeeper_volumes() =>
        OperatedCluster.Run(OnZooKeeper, async cluster =>
        {
            var id = cluster.Live.Status.ClusterId;
            await cluster.PushAsync(Automatic);
            await WaitForAsync(cluster, MigrationPhase.Finalizing);
            await cluster.AssertConvergesAsync();
            await cluster.PushAsync(OnZooKeeper);

            await cluster.Kubernetes.DeleteAsync(cluster.Live.Key, cluster.Live.Uid, default);
            await cluster.WaitAsync(10);

            Assert.Empty(cluster.All(ResourceType.Pods));
            Assert.Contains(Blocks(cluster), block => block.Reason.Explanation.Contains("retained PVCs"));

            var files = OperatedCluster.FilesOf(OnKRaft);
            var approved = files["orders.yaml"]
                .Replace(
                    "streaming}",
                    "streaming, annotations: {gitopskafka.io/approve: reuse-volumes until 2099-01-01}}",
                    StringComparison.Ordinal
                );
            await cluster.Platform.PushAsync(new HistoryStep("Use KRaft", files.SetItem("orders.yaml", approved)));
            await cluster.WaitUntilAsync(() => cluster.All(ResourceType.Pods).Any());
            await cluster.WaitUntilAsync(() => cluster.Live.IsConditionTrue("Ready"));

            Assert.Equal(id, cluster.Live.Status.ClusterId);
        });

    private static void Run(Func<OperatedCluster, Task> scenario) => OperatedCluster.Run(OnZooKeeper, async cluster =>
        {
            await scenario(cluster);
            Assert.Empty(cluster.Kafka.MigrationMistakes);
            Assert.Empty(cluster.Kafka.UnavailableWrites);
        });

    private static IEnumerable<PlatformEvent.ChangeBlocked> Blocks(OperatedCluster cluster) =>
        cluster.Platform.Events.OfType<PlatformEvent.ChangeBlocked>();

    private static MigrationPhase? PhaseOf(OperatedCluster cluster) =>
        ReadableClusters.Read(cluster.Live).Status?.Migration?.Phase;

    private static Task WaitForAsync(OperatedCluster cluster, MigrationPhase phase) =>
        cluster.WaitUntilAsync(() => PhaseOf(cluster) == phase, minutes: 40);
}
