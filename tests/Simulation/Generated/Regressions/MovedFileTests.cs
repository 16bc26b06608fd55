using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Tests.Simulation.Operations;
using GitOpsKafka.Tests.Support.Generated.Model;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

public sealed class MovedFileTests
{
    private const string Spec = "brokers: {replicas: 3, storage: {volumes: [{id: 0, size: 10Gi}]}}";

    [Fact]
    public void Move_changes_only_the_link_to_the_file() => OperatedCluster.Run(Spec, async cluster =>
        {
            var files = OperatedCluster.FilesOf(Spec);
            var moved = files.Clear().Add("kafka/orders.yaml", files["orders.yaml"]);
            var writes = cluster.Platform.Writes.Count;
            Assert.Empty((await cluster.Platform.PlanAsync(moved)).Plan.Changes);

            var move = await cluster.Platform.PushAsync(new HistoryStep("Move the file", moved));
            Assert.True(await cluster.Platform.SettleAsync());
            Assert.Empty(await cluster.Platform.FindProblemsAsync());
            Assert.Empty(cluster.Platform.Events.OfType<PlatformEvent.DriftDetected>());

            Assert.Equal("kafka/orders.yaml", ManifestOrigin.Of(cluster.Live)?.Path);
            var request = cluster.Platform.Events.OfType<PlatformEvent.ChangeRequested>().Last();
            Assert.True(request.IsOnlyMove);
            Assert.Contains($"commit {move[..8]} by Ada", EventText.Describe(request), StringComparison.Ordinal);
            Assert.NotEqual(move, AppliedManifest.Of(cluster.Live)!.ChangedIn);
            Assert.DoesNotContain(cluster.Platform.Writes.Skip(writes), write =>
                write.Target.StartsWith("kafka/", StringComparison.Ordinal)
            );
        });
}
