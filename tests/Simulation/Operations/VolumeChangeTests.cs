using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;

namespace GitOpsKafka.Tests.Simulation.Operations;

public sealed class VolumeChangeTests
{
    private const string Old = "{id: 0, size: 10Gi}";
    private const string New = "{id: 1, size: 5Gi, class: fast}";

    [Theory]
    [InlineData(Old, New, 1)]
    [InlineData($"{Old}, {New}", New, 1)]
    [InlineData($"{Old}, {New}", Old, 0)]
    [Trait("Category", "Soak")]
    public void Removed_volume_is_emptied_before_its_PVCs_are_deleted(string before, string after, int kept) =>
        OperatedCluster.Run(Spec(before), async cluster =>
        {
            var effects = (await cluster.PlanAsync(Spec(after))).Plan.Changes.Single().Effects;

            await cluster.ApplyAsync(Spec(after));

            AssertOnlyVolume(cluster, kept);
            Assert.Matches(
                @"move [\d.]+ MiB to the other volumes in about 00:0\d:\d\d at 1 MiB/s",
                effects[^1].Describe()
            );
            Assert.Equal(effects.Sum(effect => effect.CountRestarts()), CountRestarts(cluster));
            Assert.Empty(cluster.Kafka.UnavailableWrites);
        });

    [Fact]
    [Trait("Category", "Soak")]
    public void Added_volume_restarts_each_node_once() => OperatedCluster.Run(Spec(Old), async cluster =>
        {
            await cluster.ApplyAsync(Spec($"{Old}, {New}"));

            Assert.Equal(6, cluster.NamesOf(ResourceType.PersistentVolumeClaims, "data-1").Length);
            Assert.Equal(6, CountRestarts(cluster));
        });

    [Fact]
    public void Change_converges_despite_new_topics_a_deleted_pod_and_a_killed_worker() =>
        OperatedCluster.Run(Spec(Old), async cluster =>
        {
            await cluster.PushAsync(Spec(New));
            await cluster.WaitUntilAsync(() => CountRestarts(cluster) > 0);

            // The StatefulSet controller is stuck at broker 0, which lacks the new volume.
            await cluster.Kubernetes.DeleteAsync(cluster.Pod("brokers-2")!.Key, null, default);
            await cluster.WaitUntilAsync(() => cluster.Status.Contains("between volumes"));
            cluster.Platform.Kill("worker");
            for (var topic = 0; topic < 100 && !cluster.Live.IsConditionTrue("Ready"); topic++)
            {
                await cluster.CreateTopicAsync($"late-{topic:000}", partitions: 1, replicas: 2);
                await cluster.Platform.WaitAsync(TimeSpan.FromSeconds(5));
            }

            Assert.True(cluster.Live.IsConditionTrue("Ready"), cluster.Status);
            AssertOnlyVolume(cluster, 1);
        });

    [Theory]
    [InlineData("restart orders-controllers")]
    [InlineData("restart orders-brokers-1")]
    [InlineData("empty volume 0")]
    [InlineData("an emptied volume")]
    [InlineData("release volume 0 of orders-brokers")]
    [Trait("Category", "Soak")]
    public void Revert_in_any_phase_returns_to_the_old_volume(string step) =>
        OperatedCluster.Run(Spec(Old), async cluster =>
        {
            await cluster.PushAsync(Spec(New));
            await cluster.WaitUntilAsync(() => cluster.Steps.Any(done => done.Contains(step)));

            await cluster.ApplyAsync(Spec(Old));

            AssertOnlyVolume(cluster, 0);
            Assert.Empty(cluster.Kafka.UnavailableWrites);
        });

    [Theory]
    [InlineData("data-1-")]
    [InlineData("data-1-orders-brokers-1")]
    [Trait("Category", "Soak")]
    public void Revert_does_not_wait_for_a_volume_that_cannot_be_provisioned(string pvcs) =>
        OperatedCluster.Run(Spec(Old), async cluster =>
        {
            cluster.Platform.Environment.Nodes.RejectVolumes(pvc =>
                pvc.Key.Name.StartsWith(pvcs, StringComparison.Ordinal)
                    ? "pod has unbound immediate PersistentVolumeClaims"
                    : null
            );
            await cluster.PushAsync(Spec(New));
            await cluster.WaitUntilAsync(() => cluster.Status.Contains("Unschedulable"));

            await cluster.ApplyAsync(Spec(Old));

            AssertOnlyVolume(cluster, 0);
        });

    [Fact]
    [Trait("Category", "Soak")]
    public void Revert_omits_a_bound_volume_that_the_user_marks_as_unused() =>
        OperatedCluster.Run(Spec(Old), async cluster =>
        {
            const string Stuck = "orders-brokers-0";
            cluster.Platform.Environment.Nodes.StartOnly(pod =>
                pod.Key.Name != Stuck || !$"{pod.At("spec", "volumes")}".Contains("data-1")
            );
            await cluster.PushAsync(Spec(New));
            await cluster.WaitUntilAsync(() => cluster.Steps.Any(step => step.Contains($"restart {Stuck}")));
            await cluster.WaitAsync(minutes: 1);
            await cluster.PushAsync(Spec(Old));
            await cluster.WaitAsync(minutes: 1);

            var unused = new JsonObject
            {
                ["annotations"] = new JsonObject { [VolumeClaims.UnusedAnnotation] = "true" },
            };
            var pvc = cluster.Find(ResourceType.PersistentVolumeClaims, $"data-1-{Stuck}")!;
            await cluster.Kubernetes.ApplyAsync(pvc.ToApplyPatch("metadata", unused), new("kubectl-annotate"), default);
            await cluster.WaitAsync(minutes: 1);
            await cluster.Kubernetes.DeleteAsync(cluster.Pod("brokers-0")!.Key, null, default);

            await cluster.AssertConvergesAsync();
            AssertOnlyVolume(cluster, 0);
        });

    [Fact]
    public void Volume_whose_PVC_is_marked_as_unused_is_not_used_again() =>
        OperatedCluster.Run(Spec(Old), async cluster =>
        {
            var pvc = cluster.Find(ResourceType.PersistentVolumeClaims, "data-0-orders-brokers-0")!.ToNode();
            pvc["metadata"] = new JsonObject
            {
                ["name"] = "data-1-orders-brokers-0",
                ["namespace"] = OperatedCluster.Key.Namespace,
                ["labels"] = pvc["metadata"]!["labels"]!.DeepClone(),
                ["annotations"] = new JsonObject { [VolumeClaims.UnusedAnnotation] = "true" },
            };
            await cluster.Kubernetes.ApplyAsync(
                KubeObject.Of(ResourceType.PersistentVolumeClaims, pvc),
                new("kubectl"),
                default
            );

            await cluster.PushAsync(Spec($"{Old}, {{id: 1, size: 10Gi}}"));

            await cluster.WaitUntilAsync(() => cluster.Status.Contains("is marked as unused"), minutes: 2);
            Assert.Empty(cluster.Steps);
        });

    [Theory]
    [InlineData("")]
    [InlineData("zookeeper: {replicas: 1, storage: {reclaimPolicy: Delete, volumes: [{id: 1, size: 1Gi}]}}, ")]
    [Trait("Category", "Soak")]
    public void Combined_nodes_and_ZooKeeper_brokers_replace_a_volume_and_a_setting_together(string quorum)
    {
        string With(string volume) =>
            quorum + $"brokers: {{replicas: 3, storage: {{reclaimPolicy: Delete, volumes: [{volume}]}}}}";
        OperatedCluster.Run(With(Old), async cluster =>
        {
            await cluster.ApplyAsync(With(New) + ", config: {queued.max.requests: 400}");

            Assert.Empty(cluster.NamesOf(ResourceType.PersistentVolumeClaims, "data-0"));
            Assert.Equal((0, 0), (cluster.Kafka.AbandonedReplicas, cluster.Kafka.QuorumLosses));
        });
    }

    [Fact]
    public void Topic_that_Kafka_cannot_move_blocks_the_change_before_it_starts() =>
        OperatedCluster.Run(Spec(Old), async cluster =>
        {
            await cluster.CreateTopicAsync(new string('x', 214), partitions: 1, replicas: 3);

            var preview = await cluster.PlanAsync(Spec(New));

            Assert.Contains("is too long", preview.Plan.Changes.Single().Blocked?.Explanation);
        });

    [Theory]
    [InlineData(3, 4)]
    [InlineData(4, 3)]
    [Trait("Category", "Soak")]
    public void One_commit_changes_the_volumes_and_the_number_of_brokers(int before, int after) =>
        OperatedCluster.Run(Spec(Old, before), async cluster =>
        {
            await cluster.ApplyAsync(Spec(New, after));

            AssertOnlyVolume(cluster, 1, after);
        });

    [Fact]
    public void Volume_that_is_too_small_blocks_the_change_before_it_starts() =>
        OperatedCluster.Run(Spec(Old), async cluster =>
        {
            await cluster.CreateTopicAsync("archive", partitions: 250, replicas: 3);

            await cluster.PushAsync(Spec("{id: 1, size: 1Gi}"));

            await cluster.WaitUntilAsync(() => cluster.Status.Contains("VolumesTooSmall"));
            Assert.Equal(0, CountRestarts(cluster));
            AssertOnlyVolume(cluster, 0);
        });

    [Fact]
    [Trait("Category", "Soak")]
    public void Retained_PVC_stays_and_blocks_its_ID_for_another_class() =>
        OperatedCluster.Run(Spec(Old, policy: "Retain"), async cluster =>
        {
            await cluster.ApplyAsync(Spec(New, policy: "Retain"));
            Assert.Equal(6, cluster.NamesOf(ResourceType.PersistentVolumeClaims, "data-0").Length);

            var preview = await cluster.PlanAsync(Spec("{id: 0, size: 10Gi, class: slow}", policy: "Retain"));

            Assert.Contains("exists with another storage class", preview.Plan.Changes.Single().Blocked?.Explanation);
        });

    private static void AssertOnlyVolume(OperatedCluster cluster, int volume, int brokers = 3)
    {
        var pvcs = cluster.NamesOf(ResourceType.PersistentVolumeClaims, "");
        Assert.All(pvcs, name => Assert.StartsWith($"data-{volume}-", name));
        Assert.Equal(3 + brokers, pvcs.Length);
        Assert.Equal(0, cluster.Kafka.AbandonedReplicas);
        Assert.Equal(0, cluster.Kafka.QuorumLosses);
        Assert.DoesNotContain(MoveThrottle.LogDirRate, cluster.Kafka.SettingsOf(0).Keys);
        Assert.Empty(cluster.Platform.Events.OfType<PlatformEvent.DiskLost>());
    }

    private static int CountRestarts(OperatedCluster cluster) =>
        cluster.Steps.Count(step => step.StartsWith("restart ", StringComparison.Ordinal));

    private static string Spec(string volumes, int brokers = 3, string policy = "Delete")
    {
        var storage = $"storage: {{reclaimPolicy: {policy}, volumes: [{volumes}]}}";
        return $"controllers: {{replicas: 3, {storage}}}, brokers: {{replicas: {brokers}, {storage}}}, "
            + "rebalance: {throttleBytesPerSecond: 1Mi}";
    }
}
