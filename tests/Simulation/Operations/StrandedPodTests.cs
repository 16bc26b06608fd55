namespace GitOpsKafka.Tests.Simulation.Operations;

/// <summary>The scheduler reports only the first reason for each machine, which need not be the volume.</summary>
public sealed class StrandedPodTests
{
    private const string Storage = "storage: {volumes: [{id: 0, size: 10Gi}]}";

    [Theory]
    [InlineData("kubernetes.io/hostname", "2 Insufficient memory")]
    [InlineData("topology.kubernetes.io/zone", "2 node(s) didn't match Pod's node affinity/selector")]
    public void Deleted_machine_is_reported_and_does_not_delay_restarts_after_the_drain(string label, string message) =>
        OperatedCluster.Run(Spec(), async cluster =>
        {
            await new LocalDisks(cluster, label) { SchedulerMessage = message }.DeleteMachineAsync("node-1");
            await cluster.WaitUntilAsync(() => cluster.Status.Contains("#a-machine-is-lost"), minutes: 3);
            await cluster.AnnotateAsync(MetadataKeys.Rebalance, "drain=1");
            await cluster.WaitUntilAsync(() => cluster.Kafka.TopicsOn(1).IsEmpty);
            var before = cluster.Pod("brokers-3")!.Uid;

            await cluster.PushAsync(Spec(", jvm: {heap: 512Mi}"));

            await cluster.WaitUntilAsync(() => cluster.Pod("brokers-3")?.Uid != before, minutes: 8);
        });

    [Fact]
    public void Machine_that_has_returned_is_not_lost_although_the_pod_does_not_fit() =>
        OperatedCluster.Run(Spec(), async cluster =>
        {
            var disks = new LocalDisks(cluster)
            {
                SchedulerMessage = "1 node(s) didn't have free ports, 2 node(s) had volume node affinity conflict",
            };
            await disks.DeleteMachineAsync("node-1");
            await cluster.WaitUntilAsync(() => cluster.Status.Contains("#a-machine-is-lost"), minutes: 3);

            var machine = JsonNode.Parse("""{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "node-1"}}""")!;
            await cluster.Kubernetes.ApplyAsync(
                KubeObject.Of(ResourceType.Nodes, machine),
                new ApplyOptions("kubelet"),
                default
            );

            await cluster.WaitUntilAsync(() => cluster.Status.Contains("change its requirements"), minutes: 2);
        });

    private static string Spec(string brokers = "") =>
        $"controllers: {{replicas: 1, {Storage}}}, brokers: {{replicas: 4, {Storage}{brokers}}}";
}
