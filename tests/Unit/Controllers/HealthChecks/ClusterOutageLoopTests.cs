using System.Text.Json.Nodes;
using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Controllers.Clusters.Health;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Status.Checks;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Controllers.Runner;
using GitOpsKafka.Tests.Unit.Platform.Planning;
using Microsoft.Extensions.DependencyInjection;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Controllers.HealthChecks;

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
                await platform.Api.PatchAsync(
                    edited.Manifest.Key,
                    new() { ["spec"] = new JsonObject { ["partitions"] = 40 } },
                    "kubectl-edit",
                    default
                );
                var outage = $$"""
                    {"metadata": {"name": "orders", "namespace": "streaming"},
                     "status": {"conditions": [{"type": "{{PartitionsCheck.Type}}", "status": "Unknown",
                                                "lastTransitionTime": "2020-01-01T00:00:00Z"}]} }
                    """;
                await platform.Api.ApplyStatusAsync(
                    Of(ResourceKinds.Clusters, outage),
                    new ApplyOptions(MetadataKeys.StatusManager),
                    default
                );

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
