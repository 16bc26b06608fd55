using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Core.Sla;
using GitOpsKafka.Worker.Sla;

namespace GitOpsKafka.Worker.Clusters.Monitoring;

/// <summary>
/// Loads and saves the history of a cluster in its ConfigMap. A failure is logged and delays nothing: the results stay
/// in memory until a save succeeds. Thread-safe, but only one caller at a time may save.
/// </summary>
internal sealed class SlaHistoryStore(
    IKubernetesApi kubernetes,
    ProbeRecorder recorder,
    WorkerName worker,
    TimeProvider time,
    ILogger<SlaHistoryStore> logger
)
{
    private readonly FailureLog _failures = new("read or save the SLA history of", time, logger);

    /// <summary>Returns the probes of a cluster, and loads its stored history unless that has been done.</summary>
    /// <returns>Probes without a <see cref="ClusterProbes.Uid"/> if the history could not be read.</returns>
    public async Task<ClusterProbes> LoadAsync(KubeObject cluster, CancellationToken cancellationToken)
    {
        var key = ResourceKinds.ResourceOf(cluster.Key);
        // The results of a deleted cluster must not count for a new cluster of the same name.
        if (recorder.Find(key) is { Uid: { } uid } previous && uid != cluster.Uid)
            recorder.Remove(previous);
        var probes = recorder.For(key);
        if (probes.Uid is not null)
            return probes;
        try
        {
            var stored = await kubernetes.GetAsync(SlaHistoryConfigMap.KeyOf(key), cancellationToken);
            probes.Load(cluster.Uid, SlaHistoryConfigMap.Read(stored, cluster.Uid));
        }
        catch (KubernetesApiException exception)
        {
            _failures.Report(cluster.Key, exception);
        }

        return probes;
    }

    /// <summary>Adds the unsaved results to the stored history.</summary>
    public async Task SaveAsync(KubeObject cluster, ClusterProbes probes, CancellationToken cancellationToken)
    {
        if (!probes.HasUnsaved)
            return;
        try
        {
            var stored = await kubernetes.GetAsync(SlaHistoryConfigMap.KeyOf(probes.Cluster), cancellationToken);
            var history = Read(cluster, stored);
            probes.Load(cluster.Uid, history);
            var now = time.GetUtcNow();
            var writeId = $"{worker.Value}/{now.UtcTicks}";
            var updated = probes.BeginSave(history, SlaHistoryConfigMap.WriteIdOf(stored), writeId, now);
            var desired = SlaHistoryConfigMap.Render(cluster, updated, writeId, stored);
            // Both requests fail with a conflict if another worker has written since the read.
            if (stored is null)
                await kubernetes.CreateAsync(desired, cancellationToken);
            else
                await kubernetes.ApplyAsync(desired, new ApplyOptions(MetadataKeys.FieldManager), cancellationToken);
            probes.CompleteSave(updated);
            _failures.Clear(cluster.Key);
        }
        catch (KubernetesApiException exception) when (exception.IsConflict)
        {
            probes.IsSaveRequested = true;
        }
        catch (KubernetesApiException exception)
        {
            _failures.Report(cluster.Key, exception);
        }
    }

    private SlaHistory Read(KubeObject cluster, KubeObject? stored)
    {
        var history = SlaHistoryConfigMap.Read(stored, cluster.Uid, out var invalidLines);
        if (invalidLines > 0)
            logger.SlaHistoryDamaged(ResourceKinds.ResourceOf(cluster.Key), invalidLines);
        return history;
    }
}
