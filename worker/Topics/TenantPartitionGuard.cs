using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Worker.Topics;

/// <summary>
/// Checks <see cref="TenantPartitions"/> before a tenant's topic is created or grows. It lists all topics of the
/// cluster, which concurrent changes share, and only for a tenant that has a limit. Thread-safe.
/// </summary>
internal sealed class TenantPartitionGuard(TenantGuard tenants, IKafkaAdminProvider kafka)
{
    /// <returns>The reason to wait; null if the change may proceed.</returns>
    public async Task<StepResult?> CheckAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var topic = (KafkaTopic)run.Desired.Value;
        if (
            !TenantAccess.IsTenantResource(topic)
            || topic.Spec.Partitions <= run.Resource.Live?.Status.Partitions
            || await tenants.ReadClusterAsync(topic.ClusterKey, cancellationToken) is not { } cluster
            || !TenantPartitions.AreLimited(topic, cluster)
        )
            return null;

        var listing = await run.Dependency.ProbeAsync(() =>
            kafka.For(topic.ClusterKey).ListTopicsAsync(cancellationToken)
        );
        var related = new LiveRelatedResources(await tenants.ObserveAsync(cancellationToken));
        return TenantPartitions.Check(topic, cluster, listing.Topics, related) is { } block
            ? new StepResult.Requeue(block.Code, block.Explanation)
            : null;
    }
}
