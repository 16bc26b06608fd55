using GitOpsKafka.Tests.Support.Generated.Model;

namespace GitOpsKafka.Tests.Simulation.Operations;

/// <summary>A suspension or a hold stops the later writes of work that is already requested.</summary>
public sealed class SuspendedWriteTests
{
    private const string Storage = "storage: {reclaimPolicy: Delete, volumes: [{id: 0, size: 10Gi}]}";
    private const string LastPvc = "data-0-orders-brokers-3";

    [Theory]
    [InlineData(false)]
    [SoakData(true)]
    public void Suspension_stops_a_scale_in(bool isSource) => OperatedCluster.Run(SpecOf(brokers: 4), async cluster =>
        {
            await cluster.PushAsync(SpecOf(brokers: 3));
            await cluster.WaitUntilAsync(() => cluster.Moves.Any());

            await cluster.SuspendAsync(isSource, isSuspended: true);
            await cluster.WaitAsync(minutes: 20);

            Assert.NotNull(cluster.Pod("brokers-3"));
            Assert.NotNull(cluster.Find(ResourceType.PersistentVolumeClaims, LastPvc));
            Assert.Contains("to be resumed", cluster.Live.FindTrueCondition("Reconciling")?.Message);

            await cluster.SuspendAsync(isSource, isSuspended: false);
            await cluster.WaitUntilAsync(() => cluster.Find(ResourceType.PersistentVolumeClaims, LastPvc) is null);
            await cluster.AssertConvergesAsync();
        });

    [Fact]
    public void Suspension_keeps_the_PVC_of_a_removed_broker() =>
        OperatedCluster.Run(SpecOf(brokers: 4), async cluster =>
        {
            await cluster.PushAsync(SpecOf(brokers: 3));
            await cluster.WaitUntilAsync(() => cluster.Moves.Any());
            while (cluster.Pod("brokers-3") is { IsTerminating: false })
                await cluster.Platform.WaitAsync(TimeSpan.FromMilliseconds(50));

            await cluster.SuspendAsync(isSource: false, isSuspended: true);
            await cluster.WaitAsync(minutes: 5);

            Assert.NotNull(cluster.Find(ResourceType.PersistentVolumeClaims, LastPvc));

            await cluster.SuspendAsync(isSource: false, isSuspended: false);
            await cluster.WaitUntilAsync(() => cluster.Find(ResourceType.PersistentVolumeClaims, LastPvc) is null);
        });

    [Fact]
    public void Suspension_stops_an_expansion_that_waits_for_a_worker() =>
        OperatedCluster.Run(SpecOf(brokers: 4), async cluster =>
        {
            cluster.Platform.Environment.LateKind = "KafkaCluster";
            await cluster.PushAsync(SpecOf(brokers: 4).Replace("10Gi", "20Gi", StringComparison.Ordinal));
            await cluster.Platform.WaitAsync(TimeSpan.FromSeconds(10));
            await cluster.AnnotateAsync(MetadataKeys.Suspend, "true");

            cluster.Platform.Environment.LateKind = null;
            await cluster.WaitAsync(minutes: 5);

            Assert.Equal("10Gi", SizeOf(cluster));

            await cluster.AnnotateAsync(MetadataKeys.Suspend, "false");
            await cluster.WaitUntilAsync(() => SizeOf(cluster) == "20Gi");
        });

    [Fact]
    public void Held_broker_is_drained_but_not_removed() => OperatedCluster.Run(SpecOf(brokers: 4), async cluster =>
        {
            await cluster.AnnotateAsync(MetadataKeys.Hold, "orders-brokers-3");

            await cluster.PushAsync(SpecOf(brokers: 3));
            await cluster.WaitAsync(minutes: 10);

            Assert.Empty(cluster.Kafka.TopicsOn(3));
            Assert.NotNull(cluster.Pod("brokers-3"));

            await cluster.AnnotateAsync(MetadataKeys.Hold, "");
            await cluster.AssertConvergesAsync();
            Assert.Null(cluster.Pod("brokers-3"));
        });

    [Fact]
    public void Rotation_of_a_CA_waits_for_the_end_of_a_suspension() =>
        OperatedCluster.Run($"{SpecOf(brokers: 3)}, listeners: [{{name: tls, port: 9093, tls: true}}]", async cluster =>
        {
            var before = KeySecret().ResourceVersion;
            await cluster.AnnotateAsync(MetadataKeys.Suspend, "true");

            await cluster.Platform.CauseAsync(
                new Incident.ResourceAnnotated(OperatedCluster.Key, MetadataKeys.RotateCa, "cluster")
            );
            await cluster.WaitAsync(minutes: 5);

            Assert.Equal(before, KeySecret().ResourceVersion);
            Assert.Equal("Waiting", Phase());

            await cluster.AnnotateAsync(MetadataKeys.Suspend, "false");
            await cluster.WaitUntilAsync(() => Phase() == "Succeeded");

            KubeObject KeySecret() => cluster.Find(ResourceType.Secrets, "orders-cluster-ca-key")!;

            string? Phase() => Assert.Single(cluster.All(ResourceType.KafkaOperations)).Status.Text("phase");
        });

    private static string? SizeOf(OperatedCluster cluster) =>
        cluster
            .Find(ResourceType.PersistentVolumeClaims, LastPvc)!
            .At("spec", "resources", "requests", "storage")
            ?.GetString();

    private static string SpecOf(int brokers) =>
        $"controllers: {{replicas: 1, {Storage}}}, brokers: {{replicas: {brokers}, {Storage}}}";
}
