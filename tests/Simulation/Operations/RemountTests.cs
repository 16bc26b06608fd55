namespace GitOpsKafka.Tests.Simulation.Operations;

/// <summary>A file system that a storage outage has made read-only works again in a new pod.</summary>
public sealed class RemountTests
{
    private const string Storage = "storage: {volumes: [{id: 0, size: 10Gi}]}";

    private const string Spec =
        $"controllers: {{replicas: 1, {Storage}}}, brokers: {{replicas: 3, {Storage}}}, selfHealing: {{replaceAfter: 2m}}";

    [Theory]
    [SoakData("brokers-1")]
    [InlineData("controllers-0", "brokers-1", "brokers-2")]
    public void Network_volumes_are_mounted_again_and_kept(params string[] names) =>
        OperatedCluster.Run(Spec, async cluster =>
        {
            var pvcs = cluster.UidsOf(ResourceType.PersistentVolumeClaims);

            await FailMountsAsync(cluster, names);

            Assert.Equal(pvcs, cluster.UidsOf(ResourceType.PersistentVolumeClaims));
            Assert.Equal(names.Length, cluster.Steps.Count(step => step.Contains("to mount its volumes again")));
            Assert.All(cluster.AutomaticChanges, change =>
                Assert.Equal("operation.remount", Assert.Single(change.Deltas).Path)
            );
        });

    [Fact]
    [Trait("Category", "Soak")]
    public void Later_outage_gets_another_attempt() => OperatedCluster.Run(Spec, async cluster =>
        {
            var pvcs = cluster.UidsOf(ResourceType.PersistentVolumeClaims);
            await FailMountsAsync(cluster, "brokers-1");
            await cluster.WaitAsync(minutes: 61);

            await FailMountsAsync(cluster, "brokers-1");

            Assert.Equal(pvcs, cluster.UidsOf(ResourceType.PersistentVolumeClaims));
        });

    private static async Task FailMountsAsync(OperatedCluster cluster, params string[] names)
    {
        var nodes = cluster.Platform.Environment.Nodes;
        var failed = names.Select(name => cluster.Pod(name)!).ToDictionary(pod => pod.Uid);
        nodes.StartOnly(pod => !failed.ContainsKey(pod.Uid), """{"volume":"data-0","isFull":false}""");
        foreach (var pod in failed.Values)
            nodes.Restart(pod.Key);
        await cluster.WaitUntilAsync(() => !cluster.UidsOf(ResourceType.Pods).Any(failed.ContainsKey), minutes: 8);
        await cluster.AssertConvergesAsync();
    }
}
