using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Operations;

public sealed class InternalTopicTests
{
    internal const string Offsets = "__consumer_offsets";

    private const string Transactions = "__transaction_state";
    private const string MinIsr = "min.insync.replicas";
    private const string Small = "offsets.topic.replication.factor: 1, transaction.state.log.replication.factor: 1";
    private const string Safe = "default.replication.factor: 3, min.insync.replicas: 2";

    [Fact]
    public void Topics_are_copied_before_any_restart_and_then_get_their_minimum() =>
        OperatedCluster.Run(Spec(3, Small), async cluster =>
        {
            await CreateAsync(cluster, Offsets, replicas: 1, minIsr: null);
            await CreateAsync(cluster, Transactions, replicas: 1, minIsr: "1");

            // The status does not list the topics yet.
            await cluster.ApplyAsync(Spec(4, Safe));

            Assert.Equal((3, null), await DescribeAsync(cluster, Offsets));
            Assert.Equal((3, "2"), await DescribeAsync(cluster, Transactions));
            var writes = cluster.Platform.Writes.Where(write => write.HadEffect).ToList();
            var restart = writes.FindIndex(write => write.Verb == "delete" && write.Target.Contains("Pod/"));
            Assert.Equal(
                2,
                writes[..restart].Count(write => write.Detail.StartsWith("reassign", StringComparison.Ordinal))
            );
            Assert.Empty(cluster.Kafka.UnavailableWrites);
            Assert.Null(cluster.Live.FindCondition("ConfigurationHealthy"));
        });

    [Fact]
    public void Scale_out_is_ready_only_after_the_default_replication_is_reached() =>
        SimulatedPlatform.Run(1, async platform =>
        {
            var cluster = new OperatedCluster(platform);
            await cluster.ApplyAsync(Spec(1, ""));
            await CreateAsync(cluster, Offsets, replicas: 1, minIsr: null);

            // The status does not list the topic yet.
            var commit = await cluster.PushAsync(Spec(3, ""));
            await cluster.WaitUntilAsync(() =>
                cluster.Live.Status.Commit == commit && cluster.Live.IsConditionTrue("Ready")
            );

            Assert.Equal((3, null), await DescribeAsync(cluster, Offsets));
            return true;
        });

    [Fact]
    public void Single_replica_is_reported_and_the_plan_names_its_increase() =>
        OperatedCluster.Run(Spec(3, Small), async cluster =>
        {
            await CreateAsync(cluster, Offsets, replicas: 1, minIsr: null);
            await cluster.WaitAsync(minutes: 2);

            Assert.Equal("InternalTopicsNotReplicated", cluster.Live.FindCondition("ConfigurationHealthy")?.Reason);
            Assert.Equal((1, null), await DescribeAsync(cluster, Offsets));
            var plan = await cluster.PlanAsync(Spec(3, Safe));
            Assert.Equal(
                "raise __consumer_offsets to 3 replicas (min.insync.replicas 2), which a revert does not undo",
                plan.Plan.Changes.SelectMany(change => change.Effects)
                    .OfType<ClusterEffect.ReplicateInternalTopics>()
                    .Single()
                    .Describe()
            );
        });

    [Fact]
    public void Replicas_that_an_administrator_has_added_stay() => OperatedCluster.Run(Spec(3, Small), async cluster =>
        {
            await CreateAsync(cluster, Offsets, replicas: 3, minIsr: "2");

            await cluster.ApplyAsync(Spec(3, "offsets.topic.replication.factor: 2"));
            await cluster.WaitAsync(minutes: 2);

            Assert.Equal((3, "2"), await DescribeAsync(cluster, Offsets));
        });

    internal static string Spec(int brokers, string config) =>
        "controllers: {replicas: 1, storage: {volumes: [{id: 0, size: 10Gi}]}}, "
        + $"brokers: {{replicas: {brokers}, storage: {{volumes: [{{id: 0, size: 10Gi}}]}}}}, config: {{{config}}}";

    internal static Task CreateAsync(OperatedCluster cluster, string topic, int replicas, string? minIsr) =>
        cluster.Admin.CreateTopicAsync(
            topic,
            partitions: 4,
            replicas,
            minIsr is null ? [] : new Dictionary<string, string> { [MinIsr] = minIsr },
            default
        );

    /// <summary>Returns the replicas of each partition, and the only setting that the topic may have.</summary>
    private static async Task<(int Replicas, string? MinIsr)> DescribeAsync(OperatedCluster cluster, string name)
    {
        var topic = (await cluster.Admin.DescribeTopicsAsync([name], default))[name];
        Assert.Empty(topic.Config.Remove(MinIsr));
        var replicas = topic.Partitions.Select(partition => partition.InSyncReplicas.Length).Distinct();
        return (Assert.Single(replicas), topic.Config.GetValueOrDefault(MinIsr));
    }
}
