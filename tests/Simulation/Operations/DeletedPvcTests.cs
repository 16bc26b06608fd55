using GitOpsKafka.Core.Kinds.Clusters.Healing;
using GitOpsKafka.Core.Kinds.Clusters.Requests;

namespace GitOpsKafka.Tests.Simulation.Operations;

/// <summary>A deleted PVC exists for as long as its pod, so a restart of that pod loses the volume.</summary>
public sealed class DeletedPvcTests
{
    private const string Storage = "storage: {volumes: [{id: 0, size: 10Gi}]}";
    private const string Spec = $"controllers: {{replicas: 1, {Storage}}}, brokers: {{replicas: 4, {Storage}}}";
    private const string Restarting = $"{Spec}, image: 'example.com/kafka:4.3.1'";
    private const string LabelWait = "PVC data-0-orders-brokers-1 to have the label";

    [Theory]
    [SoakData(true, false)]
    [InlineData(true, true)]
    [InlineData(false, false)]
    public void Broker_with_the_only_replica_is_neither_restarted_nor_evicted(bool isReplacement, bool hasCrashed) =>
        OperatedCluster.Run(Spec, async cluster =>
        {
            var (pod, nodes) = (cluster.Pod("brokers-1")!, cluster.Platform.Environment.Nodes);
            await cluster.CreateTopicAsync("single", partitions: 4, replicas: 1);
            var pvc = await DeletePvcAsync(cluster, pod);
            if (isReplacement)
            {
                // A worker has stopped between the deletion of the PVC and that of the pod.
                var record = new NodeReplacement(1, pod.Uid, [pvc.Uid], new Dictionary<string, Quantity>());
                await cluster.StoreRequestAsync(ClusterRequest.Replace, new ReplacementRequest { NodeId = 1 }, record);
            }
            if (hasCrashed)
            {
                nodes.StartOnly(other => other.Uid != pod.Uid);
                nodes.Restart(pod.Key);
            }

            await cluster.PushAsync(Restarting);
            await cluster.WaitAsync(minutes: 4);

            Assert.Equal(pod.Uid, cluster.Pod("brokers-1")?.Uid);
            Assert.Contains("another in-sync replica of single-", cluster.Status);
            var budget = cluster.Find(ResourceType.PodDisruptionBudgets, "orders-brokers")!;
            Assert.Equal(0, budget.At("spec", "maxUnavailable")?.GetInt32());

            if (hasCrashed)
                await cluster.Admin.DeleteTopicAsync("single", default);
            else
                await cluster.AnnotateAsync(MetadataKeys.Rebalance, "drain=1");
            await cluster.WaitUntilAsync(() => cluster.Pod("brokers-1")?.Uid != pod.Uid);
            Assert.DoesNotContain("single", cluster.Kafka.TopicsOn(1).ToList());
            if (!isReplacement)
                AssertVolumeIsRetained(cluster);
        });

    [Fact]
    public void Restart_waits_for_the_label_of_a_deleted_PVC() => OperatedCluster.Run(Spec, async cluster =>
        {
            var pod = cluster.Pod("brokers-1")!;
            await cluster.CreateTopicAsync("single", partitions: 4, replicas: 1);
            await LabelPvcAsync(cluster, pod, value: null);
            await DeletePvcAsync(cluster, pod);

            await cluster.PushAsync(Restarting);
            await cluster.WaitUntilAsync(() => cluster.Status.Contains(LabelWait));
            await LabelPvcAsync(cluster, pod, "orders");
            await cluster.WaitUntilAsync(() => cluster.Status.Contains("another in-sync replica of single-"));

            Assert.Equal(pod.Uid, cluster.Pod("brokers-1")?.Uid);
        });

    [Fact]
    public void Deleted_PVC_without_the_label_holds_evictions() => OperatedCluster.Run(Spec, async cluster =>
        {
            var pod = cluster.Pod("brokers-1")!;
            await cluster.CreateTopicAsync("single", partitions: 4, replicas: 1);
            await LabelPvcAsync(cluster, pod, value: null);
            await cluster.WaitAsync(minutes: 1);
            Assert.Equal(1, MaxUnavailable());

            await DeletePvcAsync(cluster, pod);
            await cluster.WaitAsync(minutes: 1);

            Assert.Equal(0, MaxUnavailable());

            int? MaxUnavailable()
            {
                var budget = cluster.Find(ResourceType.PodDisruptionBudgets, "orders-brokers")!;
                return budget.At("spec", "maxUnavailable")?.GetInt32();
            }
        });

    [Fact]
    public void Replacement_waits_for_the_label_of_a_PVC() => OperatedCluster.Run(Spec, async cluster =>
        {
            var pod = cluster.Pod("brokers-1")!;
            var pvc = cluster.Find(ResourceType.PersistentVolumeClaims, $"data-0-{pod.Key.Name}")!;
            await LabelPvcAsync(cluster, pod, value: null);

            await cluster.AnnotateAsync("gitopskafka.io/replace", "1");
            await cluster.WaitUntilAsync(() => cluster.Status.Contains(LabelWait));
            Assert.Equal(pod.Uid, cluster.Pod("brokers-1")?.Uid);

            await LabelPvcAsync(cluster, pod, "orders");
            await cluster.WaitUntilAsync(() => cluster.Find(pvc.Key.Type, pvc.Key.Name)?.Uid != pvc.Uid);
        });

    [Fact]
    public void Only_controller_is_not_restarted() => OperatedCluster.Run(Spec, async cluster =>
        {
            var pod = cluster.Pod("controllers-0")!;
            await DeletePvcAsync(cluster, pod);

            await cluster.PushAsync(Restarting);
            await cluster.WaitAsync(minutes: 2);

            Assert.Equal(pod.Uid, cluster.Pod("controllers-0")?.Uid);
            Assert.Contains("1 other voter to have the metadata log", cluster.Status);
        });

    [Fact]
    [Trait("Category", "Soak")]
    public void Forced_rollback_of_a_migration_retains_the_volume()
    {
        const string OnKRaft = $"version: 3.9.2, {Spec}";
        var onZooKeeper = OnKRaft.Replace("controllers", "zookeeper");
        OperatedCluster.Run(onZooKeeper, async cluster =>
        {
            await cluster.PushAsync(OnKRaft);
            await cluster.WaitUntilAsync(() => cluster.Live.At("status", "migration")?.Text("phase") == "DualWrite");
            var pod = cluster.Pod("brokers-1")!;
            await DeletePvcAsync(cluster, pod);

            await cluster.ApproveAsync("rollback=zookeeper");
            await cluster.PushAsync(onZooKeeper);

            await cluster.WaitUntilAsync(() => cluster.Pod("brokers-1")?.Uid != pod.Uid);
            AssertVolumeIsRetained(cluster);
        });
    }

    private static void AssertVolumeIsRetained(OperatedCluster cluster)
    {
        var volume = Assert.Single(cluster.Kubernetes.Store.List(ResourceType.PersistentVolumes, null).Items);
        Assert.Equal("Retain", volume.At("spec")?.Text("persistentVolumeReclaimPolicy"));
    }

    private static async Task LabelPvcAsync(OperatedCluster cluster, KubeObject pod, string? value)
    {
        var key = new ObjectKey(ResourceType.PersistentVolumeClaims, pod.Key.Namespace, $"data-0-{pod.Key.Name}");
        var metadata = new JsonObject { ["labels"] = new JsonObject { [MetadataKeys.Cluster] = value } };
        await cluster.Kubernetes.PatchAsync(key, new() { ["metadata"] = metadata }, "kubectl", default);
    }

    private static async Task<KubeObject> DeletePvcAsync(OperatedCluster cluster, KubeObject pod)
    {
        var pvc = cluster.Find(ResourceType.PersistentVolumeClaims, $"data-0-{pod.Key.Name}")!;
        await new LocalDisks(cluster).BindAsync(pvc, pod.At("spec")!.Value.Text("nodeName")!);
        var protection = new JsonObject { ["finalizers"] = new JsonArray("kubernetes.io/pvc-protection") };
        await cluster.Kubernetes.ApplyAsync(
            pvc.ToApplyPatch("metadata", protection),
            new ApplyOptions("kube-controller-manager"),
            default
        );
        await cluster.Kubernetes.DeleteAsync(pvc.Key, pvc.Uid, default);
        return pvc;
    }
}
