using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Worker.Sla;

namespace GitOpsKafka.Worker.Clusters.Monitoring;

/// <summary>
/// Saves the probe results of each cluster every 30 seconds, and a last time when the worker stops measuring the
/// cluster. A worker that crashes loses the results since its last save, and that period becomes unknown.
/// </summary>
internal sealed class SlaHistoryLoop(
    WatchCaches caches,
    WorkerAssignment assignment,
    ProbeRecorder recorder,
    SlaHistoryStore store,
    SlaMetrics metrics,
    TimeProvider time,
    ILogger<SlaHistoryLoop> logger
) : ControlLoop
{
    private static readonly TimeSpan SaveInterval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan ShutdownTimeout = TimeSpan.FromSeconds(3);

    public override LoopSettings Settings { get; } =
        new("save the SLA history of", MonitoredClusters.Types)
        {
            RunsOnEveryWorker = true,
            Interval = TimeSpan.FromSeconds(5),
        };

    /// <summary>The gauges of the results. They exist for as long as this loop does.</summary>
    public SlaMetrics Metrics => metrics;

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        await SaveAsync(item, isLast: false, cancellationToken);
        return LoopResult.Done;
    }

    public override async Task ReleaseAsync(WorkItem item)
    {
        using var timeout = new CancellationTokenSource(ShutdownTimeout, time);
        try
        {
            await SaveAsync(item, isLast: true, timeout.Token);
        }
        catch (OperationCanceledException exception)
        {
            logger.SlaHistoryAbandoned(exception);
        }
    }

    private async Task SaveAsync(WorkItem item, bool isLast, CancellationToken cancellationToken)
    {
        if (recorder.Find(item.Resource) is not { } probes)
            return;
        var live = caches.Of(item.Live.Key.Type).Snapshot.GetValueOrDefault(item.Live.Key);
        if (live is null || live.IsTerminating || (probes.Uid ?? live.Uid) != live.Uid)
        {
            recorder.Remove(probes);
            return;
        }

        var objectives = MonitoredClusters.TryRead(live)?.Objectives();
        probes.DropRecentBefore(time.GetUtcNow() - (objectives?.Pause?.Window ?? TimeSpan.Zero));
        var isMeasured = objectives is not null && assignment.Owns(probes.Cluster);
        if (!isMeasured)
            probes.Report = null;

        var lastSave = item.State<LastSave>();
        var isDue = lastSave.At is not { } savedAt || time.GetElapsedTime(savedAt) >= SaveInterval;
        if (isDue || isLast || !isMeasured || probes.IsSaveRequested)
        {
            probes.IsSaveRequested = false;
            lastSave.At = time.GetTimestamp();
            await store.SaveAsync(live, probes, cancellationToken);
        }

        if (!isMeasured && !probes.HasUnsaved)
            recorder.Remove(probes);
    }

    private sealed class LastSave
    {
        public long? At { get; set; }
    }
}
