using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Tests.Simulation.Operations;

public sealed class PoolTests
{
    private const string Storage = "storage: {reclaimPolicy: Delete, volumes: [{id: 0, size: 10Gi}]}";

    [Theory]
    [InlineData("controllers")]
    [SoakData("zookeeper")]
    public void Replaced_pool_moves_each_replica_once_and_leaves_nothing_behind(string quorum) =>
        OperatedCluster.Run(Spec(0, Pool("old", 100), quorum), async cluster =>
        {
            await cluster.PushAsync(Spec(0, Pool("new", 200), quorum));
            await cluster.WaitUntilAsync(() => cluster.Moves.Any());
            Assert.Equal(["orders-brokers-available"], cluster.NamesOf(ResourceType.PodDisruptionBudgets, "brokers"));
            cluster.Platform.Kill("worker");
            await cluster.AssertConvergesAsync();

            Assert.Equal((12 * 3) + (7 * 2), cluster.Moves.Sum(move => move.Added.Length));
            if (quorum == "controllers")
                Assert.Equal<int>([200, 201, 202], cluster.Kafka.RegisteredBrokers());
            Assert.All(ClusterRenderer.ObservedTypes, type => Assert.Empty(cluster.NamesOf(type, "-old")));
            Assert.Empty(cluster.Kafka.UnavailableWrites);
        });

    [Fact]
    [Trait("Category", "Soak")]
    public void Replacement_of_the_default_pool_can_be_reverted_halfway() =>
        OperatedCluster.Run(Spec(3), async cluster =>
        {
            var pods = cluster.UidsOf(ResourceType.Pods);
            await cluster.PushAsync(Spec(0, Pool("new", 2000)));
            await cluster.WaitUntilAsync(() => cluster.Moves.Any());

            await cluster.ApplyAsync(Spec(3));

            Assert.Equal<int>([0, 1, 2], cluster.Kafka.RegisteredBrokers());
            Assert.Equal(pods, cluster.UidsOf(ResourceType.Pods));
        });

    [Fact]
    public void Pool_that_is_too_small_for_the_data_is_not_created() => OperatedCluster.Run(Spec(3), async cluster =>
        {
            await cluster.CreateTopicAsync("archive", partitions: 250, replicas: 3);

            await cluster.PushAsync(Spec(0, Pool("tiny", 100).Replace("10Gi", "1Gi")));

            await cluster.WaitUntilAsync(() => cluster.Status.Contains("BrokersCannotBeDrained"));
            Assert.Empty(cluster.NamesOf(ResourceType.StatefulSets, "tiny"));
        });

    [Fact]
    public void Pool_cannot_take_the_ID_of_a_broker_that_must_still_be_drained() =>
        OperatedCluster.Run(Spec(4), async cluster =>
        {
            await cluster.PushAsync(Spec(3, Pool("new", 3)));

            await cluster.WaitUntilAsync(() => cluster.Status.Contains("BrokerIdConflict"));
            Assert.Empty(cluster.NamesOf(ResourceType.StatefulSets, "new"));
        });

    [Fact]
    public void Broker_in_the_middle_is_retired_and_returns_without_a_restart_of_the_others() =>
        OperatedCluster.Run(Spec(4), async cluster =>
        {
            var others = cluster.UidsOf(ResourceType.Pods).Except([cluster.Pod("brokers-1")!.Uid]).ToArray();

            await cluster.ApplyAsync(Spec(3, "retiredBrokers: [1]"));

            Assert.Equal<int>([0, 2, 3], cluster.Kafka.RegisteredBrokers());
            Assert.Equal(others, cluster.UidsOf(ResourceType.Pods));
            Assert.Empty(cluster.NamesOf(ResourceType.PersistentVolumeClaims, "brokers-1"));
            var budget = Assert.Single(cluster.NamesOf(ResourceType.PodDisruptionBudgets, "brokers"));
            Assert.Equal(
                2,
                cluster.Find(ResourceType.PodDisruptionBudgets, budget)!.At("spec", "minAvailable")?.GetInt32()
            );

            await cluster.ApplyAsync(Spec(4));

            Assert.NotEmpty(cluster.Kafka.TopicsOn(1));
            Assert.Empty(others.Except(cluster.UidsOf(ResourceType.Pods)));
            Assert.True(
                cluster.Pod("brokers-3")!.IsOwnedBy(cluster.Find(ResourceType.StatefulSets, "orders-brokers")!.Uid)
            );
        });

    [Fact]
    [Trait("Category", "Soak")]
    public void Brokers_after_a_retired_one_are_restarted_and_expanded_like_the_others() =>
        OperatedCluster.Run(Spec(3, "retiredBrokers: [0]"), async cluster =>
        {
            var pods = cluster.UidsOf(ResourceType.Pods);

            await cluster.ApplyAsync(
                Spec(3, "retiredBrokers: [0], image: 'example.com/kafka:4.3.1'").Replace("10Gi", "20Gi")
            );

            Assert.Empty(pods.Intersect(cluster.UidsOf(ResourceType.Pods)));
            Assert.Equal<int>([1, 2, 3], cluster.Kafka.RegisteredBrokers());
            Assert.All(cluster.All(ResourceType.PersistentVolumeClaims), pvc =>
                Assert.Equal("20Gi", $"{pvc.Status.Capacity}")
            );
            Assert.Empty(cluster.Kafka.UnavailableWrites);
        });

    [Fact]
    public void Broker_on_a_lost_machine_is_retired_in_favor_of_a_new_one() =>
        OperatedCluster.Run(Spec(3), async cluster =>
        {
            cluster.Platform.Environment.Nodes.FailNode(cluster.Pod("brokers-1")!.Key);

            await cluster.ApplyAsync(Spec(3, "retiredBrokers: [1]"));

            Assert.Equal<int>([0, 2, 3], cluster.Kafka.RegisteredBrokers());
        });

    [Fact]
    [Trait("Category", "Soak")]
    public void Node_ports_and_certificates_follow_the_broker_IDs()
    {
        const string Listener =
            "listeners: [{name: outside, port: 9094, type: nodeport, tls: true, external: {brokerNodePort: 31000}}]";
        OperatedCluster.Run(Spec(1, $"{Listener}, {Pool("old", 100)}"), async cluster =>
        {
            await cluster.ApplyAsync(Spec(1, $"{Listener}, {Pool("new", 200)}"));

            Assert.EndsWith(":31201", cluster.Pod("brokers-new-1")!.Annotation(NodeRuntimeAnnotations.Advertised));
            Assert.Empty(cluster.NamesOf(ResourceType.Services, "outside-10"));
            Assert.Single(cluster.NamesOf(ResourceType.Secrets, "brokers-new"));
        });
    }

    [Fact]
    public void ZooKeeper_pool_with_high_IDs_disables_their_generation() =>
        OperatedCluster.Run(Spec(1, Pool("high", 2000), "zookeeper"), cluster =>
        {
            var configs = cluster
                .All(ResourceType.ConfigMaps)
                .Where(config => $"{config.At("data")}".Contains("broker.id.generation.enable=false"));
            Assert.Contains("high", Assert.Single(configs).Key.Name);
            return Task.CompletedTask;
        });

    private static string Pool(string name, int firstId) =>
        $"brokerPools: [{{name: {name}, firstId: {firstId}, replicas: 3, {Storage}}}]";

    private static string Spec(int brokers, string more = "", string quorum = "controllers") =>
        $"{quorum}: {{replicas: 1, {Storage}}}, brokers: {{replicas: {brokers}, {Storage}}}, "
        + $"rebalance: {{throttleBytesPerSecond: 2Mi}}, {more}";
}
