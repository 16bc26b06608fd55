using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Core.Kinds.Clusters.Status.Checks;
using GitOpsKafka.Core.Sla;
using GitOpsKafka.Worker.Sla;

namespace GitOpsKafka.Worker.Clusters.Monitoring;

/// <summary>
/// Compares the history of a cluster with its objectives, for the condition, the metrics and the figures in the status.
/// Thread-safe.
/// </summary>
internal sealed class SlaEvaluator(
    WatchCaches caches,
    SlaHistoryStore store,
    ProbeRecorder recorder,
    WorkerAssignment assignment,
    TimeProvider time
)
{
    /// <summary>The figures change with almost every probe, and each status update makes the reconciler plan.</summary>
    private static readonly TimeSpan StatusInterval = TimeSpan.FromMinutes(5);

    private readonly ConcurrentDictionary<string, Figures> _figures = new(StringComparer.Ordinal);

    /// <summary>Raised with the UID when the figures for the status have changed.</summary>
    public event Action<string>? Changed;

    /// <returns>Null if this worker has no figures for the cluster.</returns>
    public SlaStatus? GetStatus(string uid) => _figures.GetValueOrDefault(uid)?.Status;

    /// <summary>Ends the figures and the metrics of a cluster that this worker no longer checks.</summary>
    public void Remove(KubeObject live)
    {
        _figures.TryRemove(live.Uid, out _);
        if (recorder.Find(ResourceKinds.ResourceOf(live.Key)) is not { } probes)
            return;
        probes.Report = null;
        // A slow check can load the history again after SlaHistoryLoop has discarded it.
        if (caches.Of(live.Key.Type).Snapshot.GetValueOrDefault(live.Key) is not { IsTerminating: false })
            recorder.Remove(probes);
    }

    /// <returns>
    /// The result for the condition; null if the cluster has no objectives or another worker owns it.
    /// </returns>
    public async Task<CheckResult?> EvaluateAsync(
        KubeObject live,
        IMonitoredCluster cluster,
        CancellationToken cancellationToken
    )
    {
        if (cluster.Objectives() is not { } objectives || !assignment.Owns(cluster.Key))
        {
            _figures.TryRemove(live.Uid, out _);
            return null;
        }

        var probes = await store.LoadAsync(live, cancellationToken);
        // Without the stored history, the error budget would seem to be unused.
        if (probes.Uid is null)
            return SlaCheck.Evaluate(objectives, report: null);

        var report = SlaReport.Of(probes.GetHistory(), objectives, time.GetUtcNow());
        probes.Report = report;
        var result = SlaCheck.Evaluate(objectives, report);
        if (report.Totals.Probes > 0)
        {
            var lastChange = probes.LastChange ?? cluster.Sla?.LastChange;
            Update(live.Uid, new Figures(SlaStatus.Of(report, lastChange), objectives, result, time.GetTimestamp()));
        }

        return result;
    }

    private void Update(string uid, Figures figures)
    {
        if (
            _figures.TryGetValue(uid, out var previous)
            && previous.Objectives == figures.Objectives
            && previous.Result == figures.Result
            && previous.Status.LastChange == figures.Status.LastChange
            && time.GetElapsedTime(previous.Timestamp) < StatusInterval
        )
            return;
        _figures[uid] = figures;
        Changed?.Invoke(uid);
    }

    private sealed record Figures(SlaStatus Status, Objectives Objectives, CheckResult? Result, long Timestamp);
}
