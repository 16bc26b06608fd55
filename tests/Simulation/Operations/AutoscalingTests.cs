using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Tests.Support.Generated.Model;

namespace GitOpsKafka.Tests.Simulation.Operations;

/// <summary>Writes the scale subresource as the HorizontalPodAutoscaler controller does.</summary>
public sealed class AutoscalingTests
{
    private const string Autoscaler = "kube-controller-manager";

    private const string Spec = """
        controllers: {replicas: 3, storage: {volumes: [{id: 0, size: 1Gi}]}},
        brokers: {storage: {reclaimPolicy: Delete, volumes: [{id: 0, size: 100Gi}]}}
        """;

    /// <summary>Makes the moves slow enough to be interrupted.</summary>
    private const string ThrottledSpec = Spec + ", rebalance: {throttleBytesPerSecond: 500Ki}";

    private const string RestartingConfig = "config: {auto.create.topics.enable: true}";

    [Fact]
    public void Each_scaling_is_one_audited_change_of_the_autoscaler() => OperatedCluster.Run(Spec, async cluster =>
        {
            var start = cluster.Platform.Events.Count;
            await ScaleAndWaitAsync(cluster, 5);
            await ScaleAndWaitAsync(cluster, 3);

            AssertRequestedByAutoscaler(cluster, start, count: 2);
        });

    [Fact]
    public void Cluster_is_not_ready_before_the_new_brokers_have_their_data() =>
        OperatedCluster.Run(Spec, async cluster =>
        {
            cluster.Platform.Kill("worker");
            cluster.Platform.Kill("reconciler");
            await ScaleAsync(cluster, 5);

            await cluster.WaitUntilAsync(() => cluster.Live.IsStatusCurrent && cluster.Live.IsConditionTrue("Ready"));

            Assert.NotEmpty(cluster.Kafka.TopicsOn(4));
        });

    [Theory]
    [Trait("Category", "Soak")]
    [InlineData(null)]
    [InlineData("worker")]
    [InlineData("reconciler")]
    public void Scale_in_stops_when_the_autoscaler_reverts_it(string? killed) =>
        OperatedCluster.Run(ThrottledSpec, async cluster =>
        {
            await cluster.CreateTopicAsync("archive", partitions: 60, replicas: 3);
            await ScaleAndWaitAsync(cluster, 5);
            var pods = cluster.UidsOf(ResourceType.Pods);
            var share = CopiedReplicas(cluster);
            var start = cluster.Platform.Events.Count;
            await ScaleAsync(cluster, 3);
            await cluster.WaitUntilAsync(() => CopiedReplicas(cluster) > share);

            var drained = CopiedReplicas(cluster);

            if (killed is not null)
            {
                cluster.Platform.Kill(killed);
                await cluster.Platform.WaitAsync(TimeSpan.FromSeconds(5));
            }

            await ScaleAsync(cluster, 5);
            await cluster.WaitUntilAsync(
                () => cluster.Live.IsStatusCurrent && cluster.Live.IsConditionTrue("Ready"),
                minutes: 2
            );
            await WaitForBrokersAsync(cluster, 5);

            Assert.Equal(pods, cluster.UidsOf(ResourceType.Pods));
            Assert.InRange(CopiedReplicas(cluster) - drained, 0, share / 5);
            // A restarted reconciler requests the remaining work as a new change.
            AssertRequestedByAutoscaler(cluster, start, count: killed == "reconciler" ? 3 : 2);
        });

    [Fact]
    public void Scale_out_stops_when_the_autoscaler_reverts_it() => OperatedCluster.Run(Spec, async cluster =>
        {
            await cluster.CreateTopicAsync("archive", partitions: 60, replicas: 3);
            var start = cluster.Platform.Events.Count;
            await ScaleAsync(cluster, 5);
            await cluster.WaitUntilAsync(() => cluster.Pod("brokers-4") is not null);

            await ScaleAndWaitAsync(cluster, 3);

            Assert.Empty(cluster.Moves);
            AssertRequestedByAutoscaler(cluster, start, count: 2);
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Reverted_scale_out_cancels_the_moves_in_progress(bool isNewBrokerDown) =>
        OperatedCluster.Run(Spec + ", rebalance: {throttleBytesPerSecond: 10Ki}", async cluster =>
        {
            await ScaleAsync(cluster, 4);
            await cluster.WaitUntilAsync(() => cluster.Kafka.TopicsOn(3).Any());
            await cluster.WaitAsync(minutes: 1);
            Assert.NotEmpty(await cluster.Admin.ListReassignmentsAsync(default));
            if (isNewBrokerDown)
                await cluster.Platform.CauseAsync(new Incident.MachineLost("streaming", "orders-brokers-3"));

            await ScaleAsync(cluster, 3);

            await cluster.WaitUntilAsync(() => !cluster.Kafka.TopicsOn(3).Any());
            Assert.Empty(cluster.Platform.Events.OfType<PlatformEvent.ChangeBlocked>());
        });

    [Fact]
    public void Reverted_scale_out_that_did_not_fit_continues_when_it_fits() =>
        OperatedCluster.Run(Spec + ", rebalance: {throttleBytesPerSecond: 10Ki}", async cluster =>
        {
            await ScaleAsync(cluster, 4);
            await cluster.WaitUntilAsync(() => cluster.Kafka.TopicsOn(3).Any());
            await cluster.CreateTopicAsync("seals", partitions: 1, replicas: 4);
            await cluster.WaitAsync(minutes: 1);
            await ScaleAsync(cluster, 3);
            await cluster.WaitUntilAsync(() => cluster.Status.Contains("seals: replication factor 4"));
            var start = cluster.Platform.Events.Count;

            await cluster.Admin.DeleteTopicAsync("seals", default);

            await cluster.WaitUntilAsync(() => RequestsSince(cluster, start).Count > 0, minutes: 2);
            await WaitForBrokersAsync(cluster, 3);
        });

    [Fact]
    [Trait("Category", "Soak")]
    public void Scale_out_in_two_steps_copies_little_more_than_one_step() =>
        OperatedCluster.Run(ThrottledSpec, async cluster =>
        {
            await cluster.CreateTopicAsync("archive", partitions: 60, replicas: 3);
            var start = cluster.Platform.Events.Count;
            await ScaleAsync(cluster, 4);
            await cluster.WaitUntilAsync(() => cluster.Moves.Any());

            await ScaleAndWaitAsync(cluster, 5);

            const int Replicas = (60 * 3) + (12 * 3) + (7 * 2);
            Assert.InRange(CopiedReplicas(cluster), 0, 1.2 * Replicas * 2 / 5);
            AssertRequestedByAutoscaler(cluster, start, count: 2);
        });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Scale_in_that_does_not_fit_waits_with_the_reason(bool isReverted) =>
        OperatedCluster.Run(Spec, async cluster =>
        {
            await BlockScaleInAsync(cluster);
            var moves = cluster.Moves.Count();
            await cluster.WaitAsync(minutes: 10);

            Assert.Contains("seals: replication factor 5 exceeds the 3 brokers that remain", cluster.Status);
            Assert.Equal(5, cluster.Live.At("status", "replicas")?.GetInt32());
            Assert.Equal(moves, cluster.Moves.Count());

            if (isReverted)
                await ScaleAsync(cluster, 5);
            else
                await cluster.Admin.DeleteTopicAsync("seals", default);
            await WaitForBrokersAsync(cluster, isReverted ? 5 : 3);

            Assert.DoesNotContain("BrokersCannotBeDrained", cluster.Status);
            if (isReverted)
                Assert.Equal(moves, cluster.Moves.Count());
        });

    [Fact]
    [Trait("Category", "Soak")]
    public void Commit_is_applied_while_a_scale_in_waits() => OperatedCluster.Run(Spec, async cluster =>
        {
            await BlockScaleInAsync(cluster);

            var lastBroker = cluster.Pod("brokers-4")!.Uid;
            var moves = cluster.Moves.Count();

            await cluster.PushAsync($"{Spec.Replace("100Gi", "200Gi")}, {RestartingConfig}");
            await cluster.WaitUntilAsync(() => !cluster.UidsOf(ResourceType.Pods).Contains(lastBroker));
            await cluster.WaitAsync(minutes: 15);

            Assert.Contains(
                "200Gi",
                cluster.Find(ResourceType.PersistentVolumeClaims, "data-0-orders-brokers-0")!.At("spec").ToString()
            );
            Assert.Contains("BrokersCannotBeDrained", cluster.Status);
            Assert.Equal(moves, cluster.Moves.Count());
            await cluster.Admin.DeleteTopicAsync("seals", default);
            await WaitForBrokersAsync(cluster, 3);
        });

    [Fact]
    public void Commit_keeps_the_number_of_the_autoscaler() => OperatedCluster.Run(Spec, async cluster =>
        {
            await ScaleAndWaitAsync(cluster, 5);
            var start = cluster.Platform.Events.Count;

            await cluster.PushAsync($"{Spec}, {RestartingConfig}");
            await cluster.WaitUntilAsync(() => cluster.Status.Contains("restart"));
            await ScaleAndWaitAsync(cluster, 4);

            Assert.Equal(["commit", "kubectl"], RequestsSince(cluster, start).Select(request => request.Cause.Kind));
        });

    [Fact]
    public void Commit_that_removes_the_number_keeps_the_brokers_until_an_autoscaler_changes_it() =>
        OperatedCluster.Run(Spec.Replace("brokers: {", "brokers: {replicas: 5, "), async cluster =>
        {
            var pods = cluster.UidsOf(ResourceType.Pods);

            await cluster.ApplyAsync(Spec);
            await cluster.ApplyAsync($"{Spec}, deletionProtection: true");

            await WaitForBrokersAsync(cluster, 5);
            Assert.Equal(pods, cluster.UidsOf(ResourceType.Pods));

            await ScaleAndWaitAsync(cluster, 4);
            await cluster.ApplyAsync(Spec);
            await WaitForBrokersAsync(cluster, 4);
        });

    [Fact]
    public void Combined_nodes_keep_their_number_without_the_field() =>
        OperatedCluster.Run("brokers: {replicas: 5, storage: {volumes: [{id: 0, size: 100Gi}]}}", async cluster =>
        {
            await cluster.ApplyAsync("brokers: {storage: {volumes: [{id: 0, size: 100Gi}]}}");

            await WaitForBrokersAsync(cluster, 5);
        });

    [Fact]
    public void Connect_follows_the_autoscaler_without_drift() => OperatedCluster.Run(Spec, async cluster =>
        {
            const string Connect = """
                apiVersion: gitopskafka.io/v1alpha1
                kind: KafkaConnect
                metadata: {name: shop, namespace: streaming}
                spec: {clusterRef: {name: orders}}
                """;
            var files = OperatedCluster.FilesOf($"{Spec}, deletionProtection: true");
            await cluster.Platform.PushAsync(new HistoryStep("Add Connect", files.Add("shop.yaml", Connect)));
            await cluster.AssertConvergesAsync();
            var key = ResourceKinds.ObjectOf(ResourceKey.Of(KafkaConnect.KindName, "streaming", "shop"));
            int? Count(string field) => cluster.Find(key.Type, key.Name)!.At("status", field)?.GetInt32();
            var start = cluster.Platform.Events.Count;

            await cluster.Kubernetes.ScaleAsync(key, 4, Autoscaler, default);
            await cluster.WaitUntilAsync(() => Count("replicas") > 1);
            await cluster.Kubernetes.ScaleAsync(key, 2, Autoscaler, default);
            await cluster.WaitUntilAsync(() => Count("replicas") == 2 && Count("readyReplicas") == 2, minutes: 2);

            await cluster.AssertConvergesAsync();
            AssertRequestedByAutoscaler(cluster, start, count: 2);
        });

    private static async Task ScaleAsync(OperatedCluster cluster, int brokers) =>
        await cluster.Kubernetes.ScaleAsync(cluster.Live.Key, brokers, Autoscaler, default);

    private static async Task ScaleAndWaitAsync(OperatedCluster cluster, int brokers)
    {
        await ScaleAsync(cluster, brokers);
        await WaitForBrokersAsync(cluster, brokers);
    }

    private static async Task WaitForBrokersAsync(OperatedCluster cluster, int brokers)
    {
        await cluster.WaitUntilAsync(
            () => cluster.Live.IsStatusCurrent && cluster.Live.IsConditionTrue("Ready"),
            minutes: 60
        );
        await cluster.AssertConvergesAsync();
        Assert.Equal(Enumerable.Range(0, brokers), cluster.Kafka.RegisteredBrokers());
        Assert.Equal(brokers, cluster.Live.At("status", "replicas")?.GetInt32());
        Assert.Empty(cluster.Kafka.UnavailableWrites);
    }

    private static async Task BlockScaleInAsync(OperatedCluster cluster)
    {
        await ScaleAndWaitAsync(cluster, 5);
        await cluster.CreateTopicAsync("seals", partitions: 1, replicas: 5);
        await ScaleAsync(cluster, 3);
        await cluster.WaitUntilAsync(() => cluster.Status.Contains("BrokersCannotBeDrained"));
    }

    private static int CopiedReplicas(OperatedCluster cluster) => cluster.Moves.Sum(move => move.Added.Length);

    private static List<PlatformEvent.ChangeRequested> RequestsSince(OperatedCluster cluster, int start) =>
        [
            .. cluster
                .Platform.Events.Skip(start)
                .OfType<PlatformEvent.ChangeRequested>()
                .DistinctBy(request => request.ChangeId),
        ];

    private static void AssertRequestedByAutoscaler(OperatedCluster cluster, int start, int count)
    {
        var requests = RequestsSince(cluster, start);
        Assert.True(
            requests.Count == count && requests.TrueForAll(request => request.Cause.Kind == "kubectl"),
            string.Join('\n', requests.Select(request => $"{request.Cause.Kind}: {EventText.Describe(request)}"))
        );
    }
}
