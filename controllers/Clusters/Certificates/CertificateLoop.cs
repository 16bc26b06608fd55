using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Certificates;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Controllers.Clusters.Certificates;

/// <summary>
/// Periodically reconciles the certificates of every cluster. It renews certificates that are due, makes brokers reload
/// new ones, and advances rotations.
/// </summary>
internal sealed class CertificateLoop(
    WatchCaches caches,
    WorkerAssignment assignment,
    CertificateReconciler reconciler,
    ServedCertificateReader servedReader,
    BrokerCertificateReloader reloader,
    CertificateRestartAnnotator restartAnnotator,
    CertificateReporter reporter,
    IOptions<CertificateOptions> options,
    TimeProvider time,
    ILogger<CertificateLoop> logger
) : ILoop
{
    private readonly MessageDeduplicator _failures = new(time);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        while (!cancellationToken.IsCancellationRequested)
        {
            var isPending = await ReconcileAsync(cancellationToken);
            await Task.Delay(
                isPending ? options.Value.PendingInterval : options.Value.Interval,
                time,
                cancellationToken
            );
        }
    }

    /// <returns>Whether a reload is pending or a cluster must be retried.</returns>
    internal async Task<bool> ReconcileAsync(CancellationToken cancellationToken)
    {
        var observed = ObservedState.Unknown with { Objects = caches.Observe() };
        var clusters = ReadableClusters
            .Of(observed)
            .Where(cluster => !cluster.IsTerminating)
            .Select(ReadableClusters.Read)
            .ToList();
        // Stop reporting on a cluster that no longer uses TLS, because the expiry of its certificates does not matter.
        reporter.RetainOnly(
            clusters
                .Where(cluster => !ClusterCertificates.TlsNodes(cluster).IsEmpty)
                .Select(cluster => cluster.Key)
                .ToHashSet()
        );
        var isPending = await Task.WhenAll(
            clusters.Select(cluster => TryReconcileAsync(cluster, observed, cancellationToken))
        );
        return isPending.Contains(true);
    }

    private async Task<bool> TryReconcileAsync(
        KafkaCluster cluster,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var isPending = await ReconcileAsync(cluster, observed, cancellationToken);
            _failures.Clear(ResourceKinds.ObjectOf(cluster.Key));
            return isPending;
        }
        catch (KubernetesApiException failure)
        {
            if (_failures.IsNew(ResourceKinds.ObjectOf(cluster.Key), failure.Message))
                logger.CertificateReconcileFailed(failure, cluster.Key);
            return true;
        }
    }

    private async Task<bool> ReconcileAsync(
        KafkaCluster cluster,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var nodes = ClusterCertificates.TlsNodes(cluster);
        var presented = await servedReader.ProbeAsync(nodes, cancellationToken);
        var generation = cluster.Metadata.Generation;
        if (
            await reconciler.ReconcileAsync(cluster, generation, observed, presented, cancellationToken)
            is not { } result
        )
            return false;
        await reporter.ReportAsync(cluster.Key, result, cancellationToken);
        // Every worker needs the certificates for its metrics, and writes to their Secrets have preconditions. Reloads
        // and restart annotations have none, so only the owner writes them.
        if (!assignment.Owns(cluster.Key))
            return false;
        await reloader.ReloadAsync(
            cluster.Key,
            [.. nodes.Where(node => presented.ContainsKey(node.Pod) && result.Plan.NodesToReload.Contains(node.Pod))],
            cancellationToken
        );
        await restartAnnotator.AnnotateAsync(cluster.Key, result.Plan.NodesToRestart, observed, cancellationToken);
        return !result.Plan.NodesToReload.IsEmpty;
    }
}
