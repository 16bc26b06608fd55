using System.Diagnostics.Metrics;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Reconciler.Sources;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Runs the reconcile loop and tracks the GitSource resources for the lifetime of the host. If a Kubernetes cluster has
/// several reconcilers, only one of them tracks the GitSources.
/// </summary>
internal sealed class ReconcilerHostedService(
    ReconcileLoop loop,
    StoredSources gitSources,
    TrackedSources sources,
    PlanPolicy policy,
    LoopSupervisor supervisor,
    IMeterFactory meters
) : BackgroundService
{
    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        SourceMetrics.Register(sources, meters);
        var primaryLoop = supervisor.RunAsync(nameof(ReconcileLoop), loop.RunAsync, stoppingToken);
        return policy.ReconcileUnmanaged
            ? Task.WhenAll(primaryLoop, supervisor.RunAsync(nameof(StoredSources), gitSources.RunAsync, stoppingToken))
            : primaryLoop;
    }
}
