namespace GitOpsKafka.Tests.Simulation.Operations;

public sealed class WaitingRepairTests
{
    private const string Storage = "storage: {volumes: [{id: 0, size: 10Gi}]}";
    private const string Spec = $"controllers: {{replicas: 1, {Storage}}}, brokers: {{replicas: 3, {Storage}}}";

    [Fact]
    public void Failed_volume_is_not_mounted_again_while_restarts_are_paused() =>
        OperatedCluster.Run($"{Spec}, selfHealing: {{replaceAfter: 2m}}", async cluster =>
        {
            var (nodes, failed) = (cluster.Platform.Environment.Nodes, cluster.Pod("brokers-1")!);
            var pvcs = cluster.UidsOf(ResourceType.PersistentVolumeClaims);
            await cluster.AnnotateAsync(MetadataKeys.Paused, "true");
            nodes.StartOnly(pod => pod.Uid != failed.Uid, """{"volume":"data-0","isFull":false}""");
            nodes.Restart(failed.Key);

            await cluster.WaitAsync(minutes: 4);
            Assert.Equal(failed.Uid, cluster.Pod("brokers-1")?.Uid);

            await cluster.AnnotateAsync(MetadataKeys.Paused, "false");
            await cluster.WaitUntilAsync(() => cluster.Pod("brokers-1")?.Uid != failed.Uid, minutes: 8);
            Assert.Equal(pvcs, cluster.UidsOf(ResourceType.PersistentVolumeClaims));
        });

    [Fact]
    public void Waiting_replacement_does_not_begin_while_the_cluster_is_suspended() =>
        OperatedCluster.Run(Spec, async cluster =>
        {
            var pod = cluster.Pod("brokers-1")!;
            await cluster.CreateTopicAsync("single", partitions: 3, replicas: 1);
            await cluster.AnnotateAsync("gitopskafka.io/replace", "1");
            await cluster.WaitUntilAsync(() => cluster.Status.Contains("another in-sync replica of single-"));

            await SuspendAsync(cluster, "true");
            await cluster.Admin.DeleteTopicAsync("single", default);
            await cluster.WaitAsync(minutes: 2);
            Assert.Equal(pod.Uid, cluster.Pod("brokers-1")?.Uid);

            await SuspendAsync(cluster, "false");
            await cluster.WaitUntilAsync(() => cluster.Pod("brokers-1")?.Uid != pod.Uid);
        });

    private static async Task SuspendAsync(OperatedCluster cluster, string value)
    {
        var metadata = new JsonObject { ["annotations"] = new JsonObject { [MetadataKeys.Suspend] = value } };
        var options = ApplyOptions.CliPatch;
        await cluster.Kubernetes.ApplyAsync(cluster.Live.ToApplyPatch("metadata", metadata), options, default);
    }
}
