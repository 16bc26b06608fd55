using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Planning;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Clusters.Health;

/// <summary>
/// Makes Kubernetes deny evictions while the partitions or the quorum cannot tolerate the loss of a node. Thread-safe.
/// </summary>
internal sealed class EvictionGuard(
    WorkerAssignment assignment,
    ObjectWriter writer,
    TimeProvider time,
    ILogger<EvictionGuard> logger
)
{
    private readonly MessageDeduplicator _failures = new(time);

    /// <summary>
    /// Updates the PodDisruptionBudgets if this worker owns the cluster. A failed write is decided again in the next
    /// health check.
    /// </summary>
    public async Task ReconcileAsync(
        KafkaCluster cluster,
        ObservedState observed,
        KafkaHealthView health,
        CancellationToken cancellationToken
    )
    {
        if (!assignment.Owns(cluster.Key))
            return;
        foreach (var budget in EvictionHold.PlanBudgetUpdates(cluster, observed, health))
            await WriteAsync(cluster.Key, budget, cancellationToken);
    }

    private async Task WriteAsync(ResourceKey cluster, Effect.ApplyObject budget, CancellationToken cancellationToken)
    {
        try
        {
            var written = await writer.ApplyAsync(budget, cancellationToken);
            _failures.Clear(written);
            logger.DisruptionBudgetUpdated(written.Key.Name, cluster, budget.Desired.At("spec")!.Value.GetRawText());
        }
        catch (KubernetesApiException failure)
        {
            if (_failures.IsNew(budget.Desired.Key, failure.Message))
                logger.DisruptionBudgetUpdateFailed(failure, cluster);
        }
    }
}
