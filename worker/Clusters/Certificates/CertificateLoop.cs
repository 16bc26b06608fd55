using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Topology;

namespace GitOpsKafka.Worker.Clusters.Certificates;

/// <summary>
/// Periodically reconciles the certificates of every cluster. It renews certificates that are due, makes brokers reload
/// new ones, and advances rotations.
/// </summary>
internal sealed class CertificateLoop(
    WorkerAssignment assignment,
    WatchCaches caches,
    CertificateReconciler reconciler,
    ServedCertificateReader servedReader,
    BrokerCertificateReloader reloader,
    CertificateRestartAnnotator restartAnnotator,
    CaRotationStarter rotations,
    CertificateMetrics metrics,
    CertificateWarnings warnings,
    IOptions<CertificateOptions> options,
    TimeProvider time
) : ClusterLoop
{
    public override LoopSettings Settings { get; } =
        new("reconcile the certificates of", ResourceKinds.Clusters)
        {
            RunsOnEveryWorker = true,
            Interval = options.Value.Interval,
        };

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var (cluster, observed) = (ReadableClusters.Read(item.Live), item.Observed);
        var nodes = ClusterCertificates.TlsNodes(ClusterLayout.AddTo(cluster, observed));
        // Stop reporting on a cluster that no longer uses TLS, because the expiry of its certificates does not matter.
        if (nodes.IsEmpty)
            metrics.Remove(cluster.Key);
        var presented = await servedReader.ProbeAsync(nodes, cancellationToken);
        // A probe can take seconds, and the write of a truststore must list the pods that were created meanwhile.
        observed = observed with { Objects = observed.Objects.SetItems(caches.Observe()) };
        var generation = cluster.Metadata.Generation;
        if (
            await reconciler.ReconcileAsync(cluster, generation, observed, presented, cancellationToken)
            is not { } result
        )
            return LoopResult.Done;
        var expiries = CertificateExpiry.All(result.State, result.Desired, time.GetUtcNow());
        metrics.Set(cluster.Key, new CertificateHealth(expiries, result.Plan.Problems));
        await warnings.WarnAsync(cluster.Key, result, expiries, cancellationToken);
        // Every worker needs the certificates for its metrics, and writes to their Secrets have preconditions. Reloads
        // and restart annotations have none, so only the owner writes them.
        if (!assignment.Owns(cluster.Key))
            return LoopResult.Done;
        await reloader.ReloadAsync(
            cluster.Key,
            [.. nodes.Where(node => presented.ContainsKey(node.Pod) && result.Plan.NodesToReload.Contains(node.Pod))],
            cancellationToken
        );
        await restartAnnotator.AnnotateAsync(cluster.Key, result.Plan.NodesToRestart, observed, cancellationToken);

        // The records come last, so that no renewal waits for them.
        if (await rotations.StartAsync(result, cancellationToken) is { Count: > 0 } started)
        {
            observed = started.Aggregate(observed, (known, record) => known.With(record));
            await reconciler.ReconcileAsync(cluster, generation, observed, presented, cancellationToken);
            return LoopResult.After(options.Value.PendingInterval);
        }

        return result.Plan.NodesToReload.IsEmpty ? LoopResult.Done : LoopResult.After(options.Value.PendingInterval);
    }

    public override Task ReleaseAsync(WorkItem item)
    {
        metrics.Remove(item.Resource);
        return Task.CompletedTask;
    }
}
