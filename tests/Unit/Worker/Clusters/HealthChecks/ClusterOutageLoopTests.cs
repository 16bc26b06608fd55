using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Core.Kinds.Clusters.Status.Checks;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Worker.Runner;
using GitOpsKafka.Worker.Clusters.Health;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.HealthChecks;

public sealed class ClusterOutageLoopTests
{
    private readonly WorkerFixture _fixture = new();

    [Fact]
    public void Topic_whose_status_belongs_to_an_earlier_spec_is_left_to_its_change() =>
        _fixture.Run(
            async (worker, caches) =>
            {
                var (platform, edited, settled) = (_fixture.Platform, World.Topic("orders"), World.Topic("invoices"));
                await _fixture.HandleAsync(edited);
                await _fixture.HandleAsync(settled);
                await platform.Api.EditAsync(edited.Manifest.Key, """{"spec": {"partitions": 40} }""");
                var outage = $$"""
                    {"conditions": [{"type": "{{PartitionsCheck.Type}}", "status": "Unknown",
                                     "lastTransitionTime": "2020-01-01T00:00:00Z"}]}
                    """;
                await platform.Api.SetStatusAsync(World.Cluster().Manifest.Key, outage);

                using var stop = new CancellationTokenSource();
                var loop = new ClusterOutageLoop(worker.GetRequiredService<StatusWriter>());
                var running = TestLoops.RunAsync(loop, caches, platform.Clock, new WorkerAssignment(), stop.Token);
                await platform.WaitAsync(10);
                stop.Cancel();

                await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
                Assert.False(UnconfirmedStatus.IsReportedBy((await _fixture.FindAsync(edited))!));
                Assert.True(UnconfirmedStatus.IsReportedBy((await _fixture.FindAsync(settled))!));
            }
        );
}
