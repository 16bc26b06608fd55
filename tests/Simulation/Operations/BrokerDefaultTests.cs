using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Operations;

public sealed class BrokerDefaultTests
{
    private const string MinIsr = "min.insync.replicas";

    [Theory]
    [InlineData(1, "", "", 1, null)]
    [SoakData(2, "", "", 2, null)]
    [InlineData(4, "", "", 3, "2")]
    [SoakData(3, "", ", replicationFactor: 2", 2, null)]
    [SoakData(3, "", ", config: {min.insync.replicas: 1}", 3, "1")]
    [InlineData(3, "min.insync.replicas: 1", "", 3, null)]
    [InlineData(3, "default.replication.factor: 2", "", 2, null)]
    public void New_topic_is_replicated_as_far_as_the_cluster_has_brokers(
        int brokers,
        string config,
        string fields,
        int replicas,
        string? minIsr
    ) =>
        Run(async cluster =>
        {
            await ApplyAsync(cluster, brokers, config, fields);

            Assert.Equal((replicas, minIsr), Describe(cluster));
        });

    [Fact]
    public void Topic_loses_the_default_minimum_with_its_third_replica() =>
        Run(async cluster =>
        {
            await ApplyAsync(cluster, 3, "", ", config: {min.insync.replicas: 1}");
            await ApplyAsync(cluster, 3, "", "");
            Assert.Equal((3, "2"), Describe(cluster));

            await ApplyAsync(cluster, 3, "", ", replicationFactor: 2");

            Assert.Equal((2, null), Describe(cluster));
        });

    [Fact]
    public void Scaling_out_restarts_no_node_and_leaves_existing_topics_alone() =>
        Run(async cluster =>
        {
            await ApplyAsync(cluster, 2, "", "");
            var pods = cluster.UidsOf(ResourceType.Pods);
            Assert.Contains("\noffsets.topic.replication.factor=2\n", Properties(cluster));
            Assert.Contains("\ntransaction.state.log.min.isr=1\n", Properties(cluster));

            await ApplyAsync(cluster, 3, "", "");

            Assert.Empty(pods.Except(cluster.UidsOf(ResourceType.Pods)));
            Assert.Equal((2, null), Describe(cluster));
            Assert.Contains("\noffsets.topic.replication.factor=3\n", Properties(cluster));
            Assert.Contains("\ntransaction.state.log.min.isr=2\n", Properties(cluster));
        });

    [Fact]
    public void Topic_of_the_first_commit_waits_for_a_slow_broker() =>
        Run(async cluster =>
        {
            var isSlow = true;
            cluster.Platform.Environment.Nodes.DelayLogRecovery(pod => isSlow && pod.Key.Name == "orders-brokers-2");
            await PushAsync(cluster, 3, "", ", replicationFactor: 1");
            await cluster.WaitUntilAsync(() =>
                cluster.Find(ResourceKinds.Topics, "payments")?.FindCondition("Ready")?.Reason == "WaitingForBrokers"
            );
            Assert.Null(cluster.Kafka.Topics.Find("payments"));

            isSlow = false;
            await cluster.AssertConvergesAsync();

            Assert.All([0, 1, 2], broker => Assert.Contains("payments", cluster.Kafka.TopicsOn(broker)));
        });

    private static void Run(Func<OperatedCluster, Task> scenario) => SimulatedPlatform.Run(1, async platform =>
        {
            await scenario(new OperatedCluster(platform));
            Assert.Empty(platform.Violations);
            return true;
        });

    private static async Task ApplyAsync(OperatedCluster cluster, int brokers, string config, string fields)
    {
        await PushAsync(cluster, brokers, config, fields);
        Assert.True(await cluster.Platform.SettleAsync());
        Assert.Empty(await cluster.Platform.FindProblemsAsync());
    }

    private static Task<string> PushAsync(OperatedCluster cluster, int brokers, string config, string fields)
    {
        var topic = $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: payments, namespace: streaming}
            spec: {clusterRef: {name: orders}, partitions: 6{{fields}} }
            """;
        var files = OperatedCluster.FilesOf(InternalTopicTests.Spec(brokers, config)).Add("payments.yaml", topic);
        return cluster.Platform.PushAsync(new HistoryStep("Edit the platform", files));
    }

    private static (int Replicas, string? MinIsr) Describe(OperatedCluster cluster)
    {
        var topic = cluster.Kafka.Topics.Find("payments")!.View;
        return (topic.ReplicationFactor, topic.Config.GetValueOrDefault(MinIsr));
    }

    private static string Properties(OperatedCluster cluster) =>
        cluster.Find(ResourceType.ConfigMaps, "orders-brokers-config")!.At("data", "server.properties").ToString()!;
}
