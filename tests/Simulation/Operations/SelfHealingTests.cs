using GitOpsKafka.Core.Kinds.Clusters.Requests;

namespace GitOpsKafka.Tests.Simulation.Operations;

public sealed class SelfHealingTests
{
    private const string Storage = "storage: {volumes: [{id: 0, size: 10Gi}]}";

    [Fact]
    public void Nodes_of_a_deleted_machine_are_replaced_one_at_a_time_after_the_delay() =>
        OperatedCluster.Run(Spec(), async cluster =>
        {
            await new LocalDisks(cluster).DeleteMachineAsync("node-1");
            await cluster.WaitAsync(minutes: 1);
            Assert.Equal(ActionState.Pending, Assert.Single(cluster.Actions).State);
            Assert.Empty(DeletedPvcs(cluster));

            await cluster.WaitUntilAsync(
                () => cluster.Live.IsConditionTrue("Ready") && cluster.Live.IsConditionTrue("PartitionsHealthy"),
                minutes: 4
            );

            await cluster.AssertConvergesAsync();
            Assert.Equal(["data-0-orders-controllers-1", "data-0-orders-brokers-1"], DeletedPvcs(cluster));
            Assert.Equal(2, cluster.AutomaticChanges.Count(change => change.Cause.Reason!.Contains("machine node-1")));
            Assert.All(cluster.Kubernetes.Store.List(ResourceType.PersistentVolumes, null).Items, volume =>
                Assert.Equal("Retain", volume.At("spec")?.Text("persistentVolumeReclaimPolicy"))
            );
        });

    [Fact]
    public void Nothing_is_deleted_if_two_machines_fail() => OperatedCluster.Run(Spec(), async cluster =>
        {
            await new LocalDisks(cluster).DeleteMachineAsync("node-1");
            cluster.Platform.Environment.Nodes.FailNode(cluster.Pod("brokers-2")!.Key);

            await AssertWaitsAsync(cluster, "nodes have failed on node-1, node-2");
        });

    [Fact]
    public void Disk_with_the_only_replica_of_a_partition_is_not_given_up() =>
        OperatedCluster.Run(Spec(controllers: 1), async cluster =>
        {
            await cluster.CreateTopicAsync("single", partitions: 3, replicas: 1);
            await new LocalDisks(cluster).DeleteMachineAsync("node-1");

            await AssertWaitsAsync(cluster, "another in-sync replica of single-");
        });

    [Fact]
    [Trait("Category", "Soak")]
    public void Zonal_volume_outlives_the_last_machine_of_its_zone() =>
        OperatedCluster.Run(Spec(controllers: 1), async cluster =>
        {
            await new LocalDisks(cluster, "topology.kubernetes.io/zone").DeleteMachineAsync("node-1");

            await AssertWaitsAsync(cluster, "another broker or more disk space");
        });

    [Fact]
    public void Mode_Recommend_only_reports_the_replacement() =>
        OperatedCluster.Run(Spec(mode: "Recommend"), async cluster =>
        {
            await new LocalDisks(cluster).DeleteMachineAsync("node-1");
            await cluster.WaitAsync(minutes: 4);

            var action = Assert.Single(cluster.Actions);
            Assert.Equal((ActionState.Recommended, "replace orders-controllers-1"), (action.State, action.Action));
            Assert.Empty(cluster.AutomaticChanges);
        });

    [Fact]
    public void Broker_that_stays_down_is_drained_and_is_filled_after_its_return() =>
        OperatedCluster.Run(Spec(brokers: 4), async cluster =>
        {
            var (nodes, pod) = (cluster.Platform.Environment.Nodes, cluster.Pod("brokers-1")!.Key);
            nodes.FailNode(pod);
            await cluster.WaitUntilAsync(() => cluster.Kafka.TopicsOn(1).IsEmpty, minutes: 8);
            await cluster.WaitAsync(minutes: 1);
            cluster.Platform.Kill("worker");

            nodes.RestoreNode(pod);

            await cluster.WaitUntilAsync(() => !cluster.Kafka.TopicsOn(1).IsEmpty, minutes: 8);
            await cluster.AssertConvergesAsync();
            Assert.Equal(2, cluster.AutomaticChanges.Count());
            Assert.Empty(DeletedPvcs(cluster));
        });

    [Theory]
    [InlineData("retiredBrokers: [], brokerPools: [{name: clash, firstId: 2, replicas: 1}]", 2)]
    [InlineData("image: 'example.com/kafka:4.3.1'", 3)]
    public void Commit_that_is_blocked_or_waits_does_not_delay_the_replacement(string edit, int brokers) =>
        OperatedCluster.Run(Spec(controllers: 1), async cluster =>
        {
            await new LocalDisks(cluster).DeleteMachineAsync("node-1");
            await cluster.PushAsync($"{Spec(controllers: 1, brokers: brokers)}, {edit}");

            await cluster.WaitUntilAsync(() => cluster.Pod("brokers-1")?.IsConditionTrue("Ready") == true, minutes: 4);

            Assert.Equal(["data-0-orders-brokers-1"], DeletedPvcs(cluster));
            Assert.Empty(cluster.NamesOf(ResourceType.StatefulSets, "clash"));
        });

    [Fact]
    public void Requested_replacement_happens_once_although_the_worker_is_killed() =>
        OperatedCluster.Run(Spec(mode: "Recommend"), async cluster =>
        {
            await cluster.AnnotateAsync(ClusterRequest.Replace.Annotation, "2");
            await cluster.WaitUntilAsync(() => DeletedPvcs(cluster).Length > 0);
            cluster.Platform.Kill("worker");

            await cluster.AssertConvergesAsync();

            Assert.Equal(["data-0-orders-brokers-2"], DeletedPvcs(cluster));
            Assert.DoesNotContain("replac", $"{cluster.Live.At("metadata", "annotations")}");
            Assert.Empty(cluster.Kafka.UnavailableWrites);
        });

    [Fact]
    public void Only_controller_is_not_replaced_on_request() =>
        OperatedCluster.Run(Spec(controllers: 1), async cluster =>
        {
            await cluster.AnnotateAsync(ClusterRequest.Replace.Annotation, "1000");

            await cluster.WaitUntilAsync(() => cluster.Status.Contains("1 other voter to have the metadata log"));
            Assert.Empty(DeletedPvcs(cluster));
        });

    [Fact]
    public void Requested_replacement_waits_while_another_broker_has_just_stopped() =>
        OperatedCluster.Run(Spec(controllers: 1, mode: "Recommend"), async cluster =>
        {
            await cluster.Admin.DeleteTopicAsync("clicks", default);
            await cluster.Kubernetes.DeleteAsync(cluster.Pod("brokers-0")!.Key, null, default);
            await cluster.AnnotateAsync(ClusterRequest.Replace.Annotation, "2");

            await cluster.WaitUntilAsync(() => DeletedPvcs(cluster).Length > 0);

            Assert.True(cluster.Pod("brokers-0") is { IsTerminating: false } pod && pod.IsConditionTrue("Ready"));
            await cluster.AssertConvergesAsync();
            Assert.Empty(cluster.Kafka.UnavailableWrites);
        });

    [Theory]
    [InlineData("", 4)]
    [InlineData(", brokerPools: [{name: clash, firstId: 4, replicas: 1}]", 5)]
    [Trait("Category", "Soak")]
    public void Broker_that_stays_down_is_drained_during_a_scale_in_and_a_blocked_commit(string edit, int remaining) =>
        OperatedCluster.Run(Spec(controllers: 1, brokers: 5), async cluster =>
        {
            cluster.Platform.Environment.Nodes.FailNode(cluster.Pod("brokers-1")!.Key);
            await cluster.WaitAsync(minutes: 1);
            await cluster.PushAsync(Spec(controllers: 1, brokers: 4) + edit);

            await cluster.WaitUntilAsync(() => cluster.Kafka.TopicsOn(1).IsEmpty, minutes: 10);
            await cluster.WaitUntilAsync(() => cluster.NamesOf(ResourceType.Pods, "brokers").Length == remaining);
        });

    [Fact]
    public void Partition_with_one_replica_stays_and_does_not_delay_the_drain_of_the_others() =>
        OperatedCluster.Run(Spec(controllers: 1, brokers: 4), async cluster =>
        {
            await cluster.CreateTopicAsync("single", partitions: 4, replicas: 1);
            cluster.Platform.Environment.Nodes.FailNode(cluster.Pod("brokers-1")!.Key);

            await cluster.WaitUntilAsync(() => cluster.Kafka.TopicsOn(1) is ["single"], minutes: 8);
            await cluster.WaitAsync(minutes: 2);

            Assert.Single(cluster.AutomaticChanges);
            Assert.Empty(await cluster.Admin.ListReassignmentsAsync(default));
            Assert.Contains(cluster.Actions, action => action.WaitingFor?.Contains("replica of single-") == true);
        });

    [Theory]
    [InlineData("kubernetes.io/hostname", 0)]
    [InlineData("topology.kubernetes.io/zone", 1)]
    public void Node_that_keeps_crashing_on_a_failed_disk_is_replaced(string label, int remounts) =>
        OperatedCluster.Run(Spec(controllers: 1), async cluster =>
        {
            var (nodes, crashed) = (cluster.Platform.Environment.Nodes, cluster.Pod("brokers-1")!);
            var pvc = cluster.Find(ResourceType.PersistentVolumeClaims, "data-0-orders-brokers-1")!;
            await new LocalDisks(cluster, label).BindAsync(pvc, "node-1");
            nodes.StartOnly(_ => DeletedPvcs(cluster).Length > 0, """{"volume":"data-0","isFull":false}""");
            nodes.Restart(crashed.Key);

            await cluster.WaitUntilAsync(() => DeletedPvcs(cluster).Length > 0, minutes: 7);
            await cluster.AssertConvergesAsync();

            Assert.Equal([pvc.Key.Name], DeletedPvcs(cluster));
            Assert.Equal(remounts, cluster.Steps.Count(step => step.Contains("to mount its volumes again")));
        });

    [Theory]
    [InlineData($"brokers: {{replicas: 3, {Storage}}}", "1")]
    [InlineData($"zookeeper: {{replicas: 1, {Storage}}}, brokers: {{replicas: 3, {Storage}}}", "1")]
    [InlineData(
        $"controllers: {{replicas: 1, {Storage}}}, brokers: {{replicas: 3, {Storage}}}, retiredBrokers: [0]",
        "2"
    )]
    [Trait("Category", "Soak")]
    public void Combined_node_ZooKeeper_broker_and_detached_pod_are_replaced_on_request(string spec, string node) =>
        OperatedCluster.Run(spec, async cluster =>
        {
            await cluster.AnnotateAsync(ClusterRequest.Replace.Annotation, node);
            await cluster.WaitUntilAsync(() => DeletedPvcs(cluster).Length > 0);
            await cluster.AssertConvergesAsync();

            Assert.Equal([$"data-0-orders-brokers-{node}"], DeletedPvcs(cluster));
        });

    private static async Task AssertWaitsAsync(OperatedCluster cluster, string reason)
    {
        await cluster.WaitAsync(minutes: 7);
        Assert.Contains(reason, Assert.Single(cluster.Actions).WaitingFor);
        Assert.Empty(DeletedPvcs(cluster));
        Assert.Empty(cluster.Moves);
    }

    private static string[] DeletedPvcs(OperatedCluster cluster) =>
        [
            .. from write in cluster.Platform.Writes
            where write is { Verb: "delete", HadEffect: true } && write.Target.Contains("PersistentVolumeClaim")
            select write.Target.Split('/')[^1],
        ];

    private static string Spec(int controllers = 3, int brokers = 3, string mode = "Apply") =>
        $"controllers: {{replicas: {controllers}, {Storage}}}, brokers: {{replicas: {brokers}, {Storage}}}, "
        + $"selfHealing: {{mode: {mode}, replaceAfter: 2m, drainAfter: 5m}}";
}
