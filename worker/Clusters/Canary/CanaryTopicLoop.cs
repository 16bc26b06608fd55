using GitOpsKafka.Core.Kinds.Clusters.Monitoring;

namespace GitOpsKafka.Worker.Clusters.Canary;

/// <summary>Maintains the topic of each enabled canary, and removes that of a disabled one.</summary>
internal sealed class CanaryTopicLoop(IKubernetesApi kubernetes, CanaryTargets targets, CanaryTopicReconciler topics)
    : ControlLoop
{
    public override LoopSettings Settings { get; } = new("reconcile the canary topic of", MonitoredClusters.Types);

    public override bool Selects(KubeObject live, ObservedState observed) =>
        !live.IsTerminating && MonitoredClusters.TryRead(live) is not null;

    public override bool IsTriggeredBy(KubeObject? previous, KubeObject live) =>
        previous is null || CanaryTargets.IsEnabled(previous) != CanaryTargets.IsEnabled(live);

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var (live, state) = (item.Live, item.State<CanaryTopicState>());
        if (!CanaryTargets.IsEnabled(live))
        {
            (state.IsConfirmed, state.PostponedAt) = (false, null);
            return LoopResult.After(
                await topics.RemoveAsync(
                    item.Resource,
                    targets.Find(live),
                    token => IsConfirmedAsync(live, token),
                    cancellationToken
                )
            );
        }

        if (!state.IsConfirmed && !await IsConfirmedAsync(live, cancellationToken))
            return LoopResult.Retry;
        state.IsConfirmed = true;
        return LoopResult.After(
            await topics.MaintainAsync(item.Resource, () => targets.Find(live), state, cancellationToken)
        );
    }

    /// <summary>Reads the cluster from the API server, so that an outdated cache creates or deletes no topic.</summary>
    private async Task<bool> IsConfirmedAsync(KubeObject cached, CancellationToken cancellationToken) =>
        await kubernetes.GetAsync(cached.Key, cancellationToken) is { } live
        && MonitoredClusters.TryRead(live) is not null
        && CanaryTargets.IsEnabled(live) == CanaryTargets.IsEnabled(cached);
}
