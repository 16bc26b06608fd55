using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Sla;
using GitOpsKafka.Platform.Kinds.Clusters.Monitoring;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Clusters.Monitoring;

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
) : ILoop
{
    private static readonly TimeSpan PassInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan SaveInterval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan ShutdownTimeout = TimeSpan.FromSeconds(3);

    private readonly Dictionary<ResourceKey, long> _savedAt = [];

    /// <summary>The gauges of the results. They exist for as long as this loop does.</summary>
    public SlaMetrics Metrics => metrics;

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        try
        {
            while (true)
            {
                await Task.Delay(PassInterval, time, cancellationToken);
                await SaveAllAsync(isStopping: false, cancellationToken);
            }
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            await SaveBeforeStoppingAsync();
            throw;
        }
    }

    private async Task SaveBeforeStoppingAsync()
    {
        using var timeout = new CancellationTokenSource(ShutdownTimeout, time);
        try
        {
            await SaveAllAsync(isStopping: true, timeout.Token);
        }
        catch (OperationCanceledException exception) when (timeout.IsCancellationRequested)
        {
            logger.SlaHistoryAbandoned(exception);
        }
    }

    private async Task SaveAllAsync(bool isStopping, CancellationToken cancellationToken)
    {
        foreach (var probes in recorder.All)
        {
            var key = ResourceKinds.ObjectOf(probes.Cluster);
            var live = caches.Of(key.Type).Snapshot.GetValueOrDefault(key);
            if (live is null || live.IsTerminating || (probes.Uid ?? live.Uid) != live.Uid)
                Forget(probes);
            else
                await SaveAsync(live, probes, isStopping, cancellationToken);
        }
    }

    private async Task SaveAsync(
        KubeObject live,
        ClusterProbes probes,
        bool isStopping,
        CancellationToken cancellationToken
    )
    {
        var objectives = MonitoredClusters.TryRead(live)?.Objectives();
        probes.DropRecentBefore(time.GetUtcNow() - (objectives?.Pause?.Window ?? TimeSpan.Zero));
        var isMeasured = objectives is not null && assignment.Owns(probes.Cluster);
        if (!isMeasured)
            probes.Report = null;

        var isDue =
            !_savedAt.TryGetValue(probes.Cluster, out var savedAt) || time.GetElapsedTime(savedAt) >= SaveInterval;
        if (isDue || isStopping || !isMeasured || probes.IsSaveRequested)
        {
            probes.IsSaveRequested = false;
            _savedAt[probes.Cluster] = time.GetTimestamp();
            await store.SaveAsync(live, probes, cancellationToken);
        }

        if (!isMeasured && !probes.HasUnsaved)
            Forget(probes);
    }

    private void Forget(ClusterProbes probes)
    {
        recorder.Remove(probes);
        _savedAt.Remove(probes.Cluster);
    }
}
