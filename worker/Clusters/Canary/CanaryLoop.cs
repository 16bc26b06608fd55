using GitOpsKafka.Core.Kinds.Clusters.Monitoring;

namespace GitOpsKafka.Worker.Clusters.Canary;

/// <summary>Starts the prober of each enabled canary, and replaces it when its settings change.</summary>
internal sealed class CanaryLoop(CanaryTargets targets, CanaryProber prober, LoopSupervisor supervisor) : ControlLoop
{
    public override LoopSettings Settings { get; } = new("start the canary of", MonitoredClusters.Types);

    public override bool Selects(KubeObject live, ObservedState observed) =>
        !live.IsTerminating && CanaryTargets.IsEnabled(live);

    public override bool IsTriggeredBy(KubeObject? previous, KubeObject live) =>
        previous is null || SettingsOf(previous) != SettingsOf(live);

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        await ReleaseAsync(item);
        var (cluster, live) = (item.Resource, item.Live);
        var tasks = item.State<RunningProber>().Tasks = new ConcurrentTasks(cancellationToken);
        tasks.Start(token => supervisor.RunAsync(Name, ProbeAsync, token));
        return LoopResult.Done;

        Task ProbeAsync(CancellationToken token) =>
            prober.RunAsync(cluster, SettingsOf(live), () => targets.Find(live), token);
    }

    public override async Task ReleaseAsync(WorkItem item)
    {
        if (item.State<RunningProber>().Tasks is { } tasks)
            await tasks.DisposeAsync();
    }

    private static CanarySettings SettingsOf(KubeObject live) => MonitoredClusters.TryRead(live)!.Canary()!;

    private sealed class RunningProber
    {
        public ConcurrentTasks? Tasks { get; set; }
    }
}
