using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Worker.Runner;

public sealed class MissingParentLoopTests
{
    private readonly WorkerFixture _fixture = new();

    [Fact]
    public void Topics_report_that_their_cluster_was_deleted() =>
        _fixture.Run(
            async (worker, _) =>
            {
                await using var loops = new BackgroundLoops(worker.RunLoopAsync<MissingParentLoop>);
                await _fixture.Platform.WaitAsync(1);
                Assert.Empty(_fixture.Api.Requests);

                await DeleteClusterAsync();
                await _fixture.Platform.WaitAsync(5);

                var status = (await _fixture.FindAsync(World.Topic("invoices")))!.At("status")!.Value.GetRawText();
                Assert.Contains("ClusterNotFound", status, StringComparison.Ordinal);
                Assert.Equal(KeyValuePair.Create("status KafkaTopic", 2), Assert.Single(_fixture.Api.Requests));
            },
            CreateTopicsAsync
        );

    [Fact]
    public void Report_of_a_missing_cluster_does_not_overwrite_a_newer_status()
    {
        var fixture = new WorkerFixture { StaleType = ResourceKinds.Topics };
        fixture.Run(
            async (worker, _) =>
            {
                await fixture.ApplyElsewhereAsync(World.Topic("orders", partitions: 12), sequence: 2);
                await fixture.Platform.Api.DeleteAsync(World.Cluster().Manifest.Key, null, default);

                await using var loops = new BackgroundLoops(worker.RunLoopAsync<MissingParentLoop>);
                await fixture.Platform.WaitAsync(5);

                Assert.Equal(KeyValuePair.Create("status KafkaTopic", 1), Assert.Single(fixture.Api.Requests));
                Assert.True((await fixture.FindAsync(World.Topic("orders")))!.IsConditionTrue("Ready"));
            },
            () => fixture.ApplyElsewhereAsync(World.Topic("orders"), sequence: 1)
        );
    }

    [Fact]
    public void Change_of_a_topic_does_not_wake_the_work_on_pods() =>
        _fixture.Run(
            async (_, caches) =>
            {
                var waiting = caches.WaitForWorkloadChangeAsync(caches.WorkloadVersion, default);

                await _fixture.HandleAsync(World.Topic());
                await _fixture.Platform.WaitAsync(1);
                Assert.False(waiting.IsCompleted);

                await _fixture.Platform.DeletePodAsync("orders-brokers-0");
                await _fixture.Platform.WaitAsync(1);
                Assert.True(waiting.IsCompletedSuccessfully);
            }
        );

    private Task<bool> DeleteClusterAsync() =>
        _fixture.Platform.Api.DeleteAsync(World.Cluster().Manifest.Key, null, default);

    private async Task CreateTopicsAsync()
    {
        await _fixture.ApplyElsewhereAsync(World.Topic("orders"), sequence: 1);
        await _fixture.ApplyElsewhereAsync(World.Topic("invoices"), sequence: 1);
    }
}
