using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Topics;

/// <summary>
/// Removes the finalizer of a terminating KafkaTopic that has no topic to delete, so that its namespace can be deleted
/// without the reconciler or Kafka. It never deletes a topic: only a change does, which the audit log records.
/// Thread-safe.
/// </summary>
internal sealed class TopicReleaser(IKubernetesApi kubernetes, TenantGuard tenants) : IResourceRemover
{
    public async Task<bool> RemoveAsync(KubeObject cached, ResourceKey cluster, CancellationToken cancellationToken)
    {
        if (
            await kubernetes.GetAsync(cached.Key, cancellationToken) is { IsTerminating: true } live
            && live.Uid == cached.Uid
            && PropagatedDeletions.CanRelease(live, await tenants.GetClusterAsync(cluster, cancellationToken))
        )
            await kubernetes.RemoveFinalizerAsync(live, MetadataKeys.TeardownFinalizer, cancellationToken);
        return true;
    }
}
