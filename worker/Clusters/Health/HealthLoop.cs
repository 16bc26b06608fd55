using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Status.Checks;
using GitOpsKafka.Core.Kinds.Clusters.Topology;
using GitOpsKafka.Worker.Clusters.Certificates;
using GitOpsKafka.Worker.Clusters.Growth;
using GitOpsKafka.Worker.Clusters.Monitoring;

namespace GitOpsKafka.Worker.Clusters.Health;

/// <summary>
/// Checks the health of each cluster at a fixed interval. If Kafka does not respond, its health is unknown
/// until the next check, and no other work waits for it.
/// </summary>
internal sealed class HealthLoop(
    ClusterReader reader,
    CertificateMetrics certificates,
    HealthResultCache resultCache,
    HealthReporter reporter,
    HealthMetrics metrics,
    DiskHistory disks,
    EvictionGuard evictions,
    SlaEvaluator sla,
    IOptions<HealthOptions> options,
    TimeProvider time,
    ILogger<HealthLoop> logger
) : ClusterLoop
{
    public override LoopSettings Settings { get; } =
        new("check the health of", ResourceKinds.Clusters)
        {
            RunsOnEveryWorker = true,
            Interval = options.Value.Interval,
        };

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var (live, observed) = (item.Live, item.Observed);
        var cluster = ClusterLayout.AddTo(ReadableClusters.Read(live), observed);
        var nodes = ClusterNodes.Of(cluster, observed);
        var health =
            nodes.Roles[^1].Ready == 0 ? null : await reader.ObserveHealthAsync(cluster, observed, cancellationToken);
        if (health is Observed<KafkaHealthView>.Unknown unknown)
            logger.HealthQueryFailed(cluster.Key, unknown.Reason);
        var view = (health as Observed<KafkaHealthView>.Known)?.Value.WithoutCanary();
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
        if (ConfigurationCheck.Evaluate(cluster) is { } configuration)
            results = results.Add(configuration);
        disks.Record(live.Uid, nodes, view);
        metrics.Set(cluster.Key, HealthMeasurements.Of(cluster, nodes, view, disks.TrendsOf(live.Uid)), results);
        await reporter.ReportAsync(live, results, cancellationToken);
        return LoopResult.Done;
    }

    public override Task ReleaseAsync(WorkItem item)
    {
        resultCache.Remove(item.Live.Uid);
        disks.Remove(item.Live.Uid);
        sla.Remove(item.Live);
        metrics.Remove(item.Resource);
        return Task.CompletedTask;
    }
}
