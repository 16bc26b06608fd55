using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Worker.Topics;

/// <summary>
/// Removes the finalizer of a terminating KafkaTopic that has no topic to delete, so that its namespace can be deleted
/// without the reconciler or Kafka. It never deletes a topic: only a change does, which the audit log records.
/// Thread-safe.
/// </summary>
internal sealed class TopicRemovalLoop(IKubernetesApi kubernetes, TenantGuard tenants)
    : RemovalLoop(ResourceKinds.Topics, kubernetes)
{
    protected override async Task<bool> FinalizeAsync(
        KubeObject live,
        ResourceKey cluster,
        CancellationToken cancellationToken
    )
    {
        if (PropagatedDeletions.CanRelease(live, await tenants.GetClusterAsync(cluster, cancellationToken)))
            await Kubernetes.RemoveFinalizerAsync(live, MetadataKeys.TeardownFinalizer, cancellationToken);
        return true;
    }
}
