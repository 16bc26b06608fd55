using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Reconciler.Sources;
using GitOpsKafka.Tests.Support.Git;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Worker;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Reconciler.Sources;

public sealed class SourceStatusReporterTests
{
    private static readonly BlockReason InvalidSpec = new("InvalidSpec", "spec.url must refer to a Git server");

    /// <summary>The status is reported after every pass, and any change in the cluster can trigger a pass.</summary>
    [Fact]
    public async Task Rejected_status_update_is_retried_and_logged_once()
    {
        var api = new SimulatedKubernetes(TimeProvider.System, new Random(1));
        var source = JsonNode.Parse(
            """{"apiVersion":"gitopskafka.io/v1alpha1","kind":"GitSource","metadata":{"name":"payments","namespace":"payments"},"spec":{"url":"file:///payments.git"} }"""
        )!;
        var live = await api.ApplyAsync(
            KubeObject.Of(ResourceKinds.Sources, source),
            new ApplyOptions("kubectl"),
            default
        );
        var caches = new WatchCaches(api, null, TimeProvider.System, new Random(1), NullLoggerFactory.Instance);
        using var stop = new CancellationTokenSource();
        var watchTask = caches.RunAsync(stop.Token);
        await caches.WaitForSyncAsync(default);
        var (rejectingApi, log) = (new StatusForbiddenKubernetes(api), new MemoryLog<SourceStatusReporter>());
        var reporter = new SourceStatusReporter(live, rejectingApi, caches, TimeProvider.System, log);

        await reporter.ReportAsync(InvalidSpec, default);
        await reporter.ReportAsync(InvalidSpec, default);
        await stop.CancelAsync();
        await watchTask;

        Assert.Equal(2, rejectingApi.Rejections);
        Assert.Contains("gitsources/status is forbidden", Assert.Single(log.Lines), StringComparison.Ordinal);
    }
}
