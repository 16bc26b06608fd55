using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Diagnosis;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Tests.Simulation.Operations;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Audit;

/// <summary>What the console and <c>status</c> show for an upgrade that waits, or whose worker has crashed.</summary>
public sealed class WaitingChangeTests
{
    [Theory]
    [InlineData(MetadataKeys.Paused, "remove the annotation gitopskafka.io/paused")]
    [SoakData(MetadataKeys.Suspend, "gitopskafka resume kafkacluster/orders")]
    public void Upgrade_shows_its_pause_and_then_its_soak(string annotation, string remedy) =>
        OperatedCluster.Run(SpecOf("4.2.1"), async cluster =>
        {
            await cluster.PushAsync(SpecOf("4.3.1"));
            await cluster.WaitUntilAsync(() => RestartsOf(cluster).Count == 2);

            await cluster.AnnotateAsync(annotation, "true");
            await cluster.WaitAsync(minutes: 20);

            Assert.Equal(2, RestartsOf(cluster).Count);
            Assert.True(RunningChange(cluster.Platform).IsPaused);
            Assert.StartsWith("the change is paused; waiting for ", Readiness(cluster).Message);
            Assert.Contains(remedy, Readiness(cluster).Remedy);

            await cluster.AnnotateAsync(annotation, "false");
            await cluster.WaitUntilAsync(() => RestartsOf(cluster).Count == 3);
            Assert.False(RunningChange(cluster.Platform).IsPaused);

            await cluster.WaitUntilAsync(() => cluster.Status.Contains("the soak time to end"));
            await cluster.WaitAsync(minutes: 1);
            Assert.True(RunningChange(cluster.Platform).IsPaused);
            Assert.Contains("waiting for the soak time to end at ", RunningChange(cluster.Platform).Remark);
            Assert.Contains("spec.upgrade.soak", Readiness(cluster).Remedy);
            await cluster.AssertConvergesAsync();
        });

    [Fact]
    public void Count_continues_after_a_crash_of_the_worker() => OperatedCluster.Run(SpecOf("4.2.1"), async cluster =>
        {
            await cluster.PushAsync(SpecOf("4.3.1"));
            await cluster.WaitUntilAsync(() => RestartsOf(cluster).Count == 4);

            cluster.Platform.Kill("worker");
            await cluster.AssertConvergesAsync();

            Assert.Equal(Enumerable.Range(1, 6).Select(done => (done, 6)), RestartsOf(cluster).Distinct());
            Assert.Contains(cluster.Platform.Writes, write => write.Detail == "raise-features");
        });

    internal static AuditIndex IndexOf(SimulatedPlatform platform)
    {
        var index = new AuditIndex(platform.Environment.Clock)
        {
            FindLive = key => platform.Environment.Kubernetes.Store.Find(ResourceKinds.ObjectOf(key))?.Object,
        };
        foreach (var record in platform.Environment.Bus.Records)
            index.Add(record);
        return index;
    }

    private static ChangeItem RunningChange(SimulatedPlatform platform)
    {
        using var index = IndexOf(platform);
        var running = new ChangeFilter { States = [ChangeState.Running] };
        return Assert.Single(index.Changes(Viewer.Unrestricted, running, 0, 10).Items);
    }

    private static StatusFinding Readiness(OperatedCluster cluster) =>
        ResourceFindings.Of(cluster.Live).Single(finding => finding.Condition == "Ready");

    private static List<(int Done, int Total)> RestartsOf(OperatedCluster cluster) =>
        [
            .. from step in cluster.Platform.Events.OfType<PlatformEvent.ChangeProgressed>()
            where step.RestartedPod is not null
            select (step.Done, step.Total),
        ];

    private static string SpecOf(string version) =>
        $"version: {version}, upgrade: {{soak: 10m}}, "
        + "controllers: {replicas: 3, storage: {volumes: [{id: 0, size: 10Gi}]}}, "
        + "brokers: {replicas: 3, storage: {volumes: [{id: 0, size: 10Gi}]}}";
}
