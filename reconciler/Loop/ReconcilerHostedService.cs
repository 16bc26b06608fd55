using System.Diagnostics.Metrics;
using GitOpsKafka.Reconciler.Feedback;
using GitOpsKafka.Reconciler.Hooks;
using GitOpsKafka.Reconciler.Sources;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Runs the reconcile loop and tracks the GitSource resources while this process is the leader. If a Kubernetes
/// cluster has several installations, only one of them tracks the GitSources.
/// </summary>
/// <param name="leadership">Null if the host has no leader election.</param>
/// <param name="relay">Null if the host has no leader election or no Git webhook.</param>
internal sealed class ReconcilerHostedService(
    ReconcileLoop loop,
    StoredSources gitSources,
    OwnRepositoryReporter ownRepository,
    OwnRepositoryFeedback feedback,
    SuspensionRecorder suspensions,
    TrackedSources sources,
    PlanPolicy policy,
    LoopSupervisor supervisor,
    IMeterFactory meters,
    Leadership? leadership = null,
    PushRelay? relay = null
) : BackgroundService
{
    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        SourceMetrics.Register(sources, meters);
        return leadership is null ? RunLoopsAsync(stoppingToken) : leadership.RunAsync(RunLoopsAsync, stoppingToken);
    }

    private Task RunLoopsAsync(CancellationToken cancellationToken)
    {
        List<Task> loops = [supervisor.RunAsync(nameof(ReconcileLoop), loop.RunAsync, cancellationToken)];
        if (feedback.IsEnabled)
            loops.Add(supervisor.RunAsync(nameof(FeedbackLoop), feedback.RunAsync, cancellationToken));
        if (policy.ReconcileUnmanaged)
        {
            loops.Add(supervisor.RunAsync(nameof(StoredSources), gitSources.RunAsync, cancellationToken));
            loops.Add(supervisor.RunAsync(nameof(OwnRepositoryReporter), ownRepository.RunAsync, cancellationToken));
            loops.Add(supervisor.RunAsync(nameof(SuspensionRecorder), suspensions.RunAsync, cancellationToken));
        }

        if (relay is not null && leadership?.Term is not null)
            loops.Add(supervisor.RunAsync(nameof(PushRelay), relay.ReceiveAsync, cancellationToken));
        return Task.WhenAll(loops);
    }
}
