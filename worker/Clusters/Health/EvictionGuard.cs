using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Worker.Clusters.Healing;
using GitOpsKafka.Worker.Writes;

namespace GitOpsKafka.Worker.Clusters.Health;

/// <summary>
/// Makes Kubernetes deny evictions while the partitions or the quorum cannot tolerate the loss of a node. Thread-safe.
/// </summary>
internal sealed class EvictionGuard(
    WorkerAssignment assignment,
    VolumeRetainer volumes,
    ObjectWriter writer,
    TimeProvider time,
    ILogger<EvictionGuard> logger
)
{
    private readonly FailureLog _failures = new("update the eviction limit of", time, logger);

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
        try
        {
            observed = await AddRestoredClaimsAsync(cluster.Key, observed, cancellationToken);
        }
        catch (KubernetesApiException failure)
        {
            _failures.Report(cluster.Key, failure);
            return;
        }

        foreach (var budget in EvictionHold.PlanBudgetUpdates(cluster, observed, health))
            await WriteAsync(cluster.Key, budget, cancellationToken);
    }

    /// <summary>The cache lacks the <see cref="RestoredClaims"/>, and an eviction loses one that is deleted.</summary>
    private async Task<ObservedState> AddRestoredClaimsAsync(
        ResourceKey cluster,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var missing =
            from pod in observed.InNamespace(ResourceType.Pods, cluster.Namespace)
            where pod.Label(MetadataKeys.Cluster) == cluster.Name && pod.At("spec", "nodeName") is not null
            from claim in StatefulSetMembers.ClaimsOf(pod)
            where claim.Name.EndsWith(pod.Key.Name, StringComparison.Ordinal) && observed.Find(claim) is null
            select claim;
        var restored = await volumes.ReadPvcsAsync([.. missing], cancellationToken);
        return restored.Aggregate(observed, (state, claim) => state.With(claim));
    }

    private async Task WriteAsync(ResourceKey cluster, Effect.ApplyObject budget, CancellationToken cancellationToken)
    {
        var limit = budget.Desired.At("spec")!.Value.GetRawText();
        LoopActivity.Current = new LoopActivity($"limit evictions to {limit} in", cluster);
        try
        {
            var written = await writer.ApplyAsync(budget, cancellationToken);
            _failures.Clear(written.Key);
            logger.DisruptionBudgetUpdated(written.Key.Name, cluster, limit);
        }
        catch (KubernetesApiException failure)
        {
            _failures.Report(budget.Desired.Key, failure);
        }
    }
}
