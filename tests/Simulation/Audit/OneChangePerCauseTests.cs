using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Simulation.Audit;

public sealed class OneChangePerCauseTests : AuditScenario
{
    private static readonly ResourceKey Other = ResourceKey.Parse("KafkaTopic/streaming/payments.v1");

    [Fact]
    public void Edit_of_a_suspended_topic_is_one_change_until_it_is_reverted() =>
        Platform.Run(async () =>
        {
            await CommitAsAsync("alice", "topic.yaml", TopicYaml(Topic));
            await PatchAsync(Topic, """{"metadata": {"annotations": {"gitopskafka.io/suspend": "true"}}}""");
            await PatchAsync(Topic, """{"spec": {"config": {"retention.ms": 1}}}""");
            await CommitOthersAsync(14);
            Assert.Equal(["applied", "blocked"], ChangesOf(Topic).Select(change => change.Outcome));

            await PatchAsync(Topic, """{"spec": {"config": {"retention.ms": 2}}}""");
            await CommitOthersAsync(2);
            await PatchAsync(Topic, """{"metadata": {"annotations": {"gitopskafka.io/suspend": null}}}""");
            await Platform.WaitAsync(minutes: 1);

            Assert.Equal(["applied", "blocked", "applied"], ChangesOf(Topic).Select(change => change.Outcome));
            Assert.Equal(2, EventsOf<PlatformEvent.DriftDetected>(Topic).Count());
        });

    [Fact]
    public void Drift_that_recurs_after_a_commit_is_another_change() =>
        Platform.Run(async () =>
        {
            await CommitAsAsync("alice", "topic.yaml", TopicYaml(Topic));
            for (var number = 1; number <= 2; number++)
            {
                await CommitAsAsync("bob", "other.yaml", TopicYaml(Other, retention: 60_000 + number));
                await Platform.Environment.Kafka.For(Cluster).DeleteTopicAsync(Topic.Name, default);
                await Platform.WaitAsync(minutes: 1);
            }

            Assert.Equal(["commit", "drift", "drift"], ChangesOf(Topic).Select(change => change.Cause!.Kind));
        });

    [Fact]
    public void Scale_out_that_waits_for_its_pod_is_one_change() =>
        Platform.Run(async () =>
        {
            var cluster = new ClusterManifest(
                "shop",
                Controllers: 1,
                Brokers: 1,
                "4.2.1",
                ImmutableSortedDictionary<string, string>.Empty
            );
            var key = ResourceKey.Parse("KafkaCluster/streaming/shop");
            await CommitAsAsync("alice", "shop.yaml", cluster.ToYaml());
            await Platform.WaitAsync(minutes: 1);
            var isSchedulable = false;
            Platform.Environment.Nodes.StartOnly(pod => isSchedulable || pod.Key.Name != "shop-brokers-1");

            var scaleOut = await CommitAsAsync("alice", "shop.yaml", (cluster with { Brokers = 2 }).ToYaml());
            await CommitOthersAsync(2);
            await Platform.WaitAsync(minutes: 6);
            Assert.Single(ChangesOf(key), change => change.IsOpen);
            isSchedulable = true;
            Platform.Environment.Nodes.Restart(new ObjectKey(ResourceType.Pods, "streaming", "shop-brokers-1"));
            await Platform.WaitAsync(minutes: 2);

            Assert.Equal(
                2,
                EventsOf<PlatformEvent.ChangeRequested>(key)
                    .Count(request => request.Operation == ChangeOperation.Update)
            );
            Assert.Equal(2, ChangesOf(key).Count);
            var change = ChangesOf(key)[^1];
            Assert.Equal(
                (ChangeOperation.Update, scaleOut, "applied"),
                (change.Operation, change.Cause!.Commit.Sha, change.Outcome)
            );
            Assert.Equal("spec.brokers.replicas", Assert.Single(change.Deltas).Path);
            Assert.Empty(EventsOf<PlatformEvent.DriftDetected>(key));
        });

    [Fact]
    public void Drift_of_a_setting_is_reverted_while_a_scale_out_keeps_failing() =>
        Platform.Run(async () =>
        {
            const string Setting = "log.retention.ms";
            var config = ImmutableSortedDictionary<string, string>.Empty.Add(Setting, "90000000");
            var cluster = new ClusterManifest("shop", Controllers: 1, Brokers: 1, "4.2.1", config);
            var kafka = Platform.Environment.Kafka.For(ResourceKey.Parse("KafkaCluster/streaming/shop"));
            await CommitAsAsync("alice", "shop.yaml", cluster.ToYaml());
            await Platform.WaitAsync(minutes: 1);
            Platform.Environment.Nodes.StartOnly(pod => pod.Key.Name != "shop-brokers-1");
            await CommitAsAsync("alice", "shop.yaml", (cluster with { Brokers = 2 }).ToYaml());
            await Platform.WaitAsync(minutes: 1);

            await kafka.AlterBrokerConfigAsync(null, new Dictionary<string, string?> { [Setting] = "1000" }, default);
            await Platform.WaitAsync(minutes: 18);

            var settings = await kafka.DescribeBrokerConfigsAsync(default);
            var actual = settings.Brokers[0][Setting];
            Assert.Equal("90000000", actual.ClusterWide ?? actual.Static);
        });

    private async Task CommitOthersAsync(int count)
    {
        for (var number = 0; number < count; number++)
            await CommitAsAsync("bob", "other.yaml", TopicYaml(Other, retention: 60_000 + number));
    }
}
