using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Clusters.Certificates;
using GitOpsKafka.Controllers.Clusters.Monitoring;
using GitOpsKafka.Platform.Canary;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Monitoring;
using GitOpsKafka.Platform.Kinds.Clusters.Status.Checks;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Controllers.Clusters.Health;

/// <summary>
/// Checks the health of all clusters concurrently at a fixed interval. If Kafka does not respond, its health is unknown
/// until the next check, and no other work waits for it.
/// </summary>
internal sealed class HealthLoop(
    WatchCaches caches,
    IKafkaAdminProvider kafka,
    CertificateMetrics certificates,
    HealthResultCache resultCache,
    HealthReporter reporter,
    HealthMetrics metrics,
    EvictionGuard evictions,
    SlaEvaluator sla,
    IOptions<HealthOptions> options,
    TimeProvider time,
    ILogger<HealthLoop> logger
) : ILoop
{
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        while (!cancellationToken.IsCancellationRequested)
        {
            await CheckAsync(cancellationToken);
            await Task.Delay(options.Value.Interval, time, cancellationToken);
        }
    }

    internal async Task CheckAsync(CancellationToken cancellationToken)
    {
        var observed = ObservedState.Unknown with { Objects = caches.Observe() };
        metrics.Set(ReadyCount.Of(observed));
        var clusters = ReadableClusters.Of(observed).Where(cluster => !cluster.IsTerminating).ToList();
        var uids = clusters.Select(cluster => cluster.Uid).ToHashSet(StringComparer.Ordinal);
        resultCache.RetainOnly(uids);
        sla.RetainOnly(
            MonitoredClusters.Of(observed).Select(found => found.Live.Uid).ToHashSet(StringComparer.Ordinal)
        );
        metrics.RetainOnly(clusters.Select(cluster => ResourceKinds.ResourceOf(cluster.Key)).ToHashSet());
        await Task.WhenAll(clusters.Select(cluster => CheckAsync(cluster, observed, cancellationToken)));
    }

    private async Task CheckAsync(KubeObject live, ObservedState observed, CancellationToken cancellationToken)
    {
        var cluster = ReadableClusters.Read(live);
        var nodes = ClusterNodes.Of(cluster, observed);
        var view = nodes.Roles[^1].Ready == 0 ? null : await QueryHealthAsync(cluster, cancellationToken);
        if (view is not null)
            await evictions.ReconcileAsync(cluster, observed, view, cancellationToken);
        var results = ClusterChecks.Evaluate(
            cluster,
            nodes,
            view,
            certificates.Get(cluster.Key),
            options.Value.Limits,
            time.GetUtcNow()
        );
        if (await sla.EvaluateAsync(live, cluster, cancellationToken) is { } serviceLevel)
            results = results.Add(serviceLevel);
        metrics.Set(cluster.Key, HealthMeasurements.Of(cluster, nodes, view), results);
        await reporter.ReportAsync(live, results, cancellationToken);
    }

    private async Task<KafkaHealthView?> QueryHealthAsync(KafkaCluster cluster, CancellationToken cancellationToken)
    {
        try
        {
            var health = await kafka
                .For(cluster.Key)
                .DescribeHealthAsync(hasQuorum: cluster.Spec.Zookeeper is null, cancellationToken);
            return health.WithoutCanary();
        }
        catch (KafkaAdminException failure)
        {
            logger.HealthQueryFailed(failure, cluster.Key);
            return null;
        }
    }
}
