using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Worker.Runner.Guards;

/// <summary>
/// Checks the grant of a cluster before the worker acts for a resource in another namespace. The webhook may have been
/// bypassed, and the grant may have been revoked since the request, so each check reads the cluster from the API
/// server. The other resources of the cluster come from the caches. Thread-safe.
/// </summary>
internal sealed class TenantGuard(WatchCaches caches, IKubernetesApi kubernetes, ResourceApplier resources)
{
    private readonly CoalescedReads<ObjectKey, KubeObject?> _reads = new();

    /// <summary>Checks a change before each step. It waits, because the same commit may add the grant.</summary>
    /// <returns>The result of the step; null if the change may proceed.</returns>
    public async Task<StepResult?> CheckAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var resource = run.Desired.Value;
        if (!TenantAccess.IsTenantResource(resource))
            return null;
        var key = ResourceKinds.Of(resource).ParentOf(resource)!;
        if (await ReadClusterAsync(key, cancellationToken) is not { } cluster)
        {
            // Only the resource is applied, so that it has a status. Brokers may respond before their grant exists.
            return await resources.ApplyAsync(run, cancellationToken)
                ?? new StepResult.Requeue("ClusterNotFound", $"{key} does not exist, or its namespace is not watched");
        }

        var observed = await ObserveAsync(cancellationToken);
        var block = TenantAccess.CheckWrite(resource, cluster, observed, new LiveRelatedResources(observed));
        return block is null ? null : new StepResult.Requeue(block.Code, block.Explanation);
    }

    /// <summary>Returns whether a resource owns its name in Kafka, so that its credentials may be renewed.</summary>
    public async Task<bool> OwnsNameAsync(Resource resource, CancellationToken cancellationToken)
    {
        if (!TenantAccess.IsTenantResource(resource))
            return true;
        return await ReadClusterAsync(ResourceKinds.Of(resource).ParentOf(resource)!, cancellationToken) is { } cluster
            && TenantAccess.CheckOwnership(resource, cluster, await ObserveAsync(cancellationToken)) is null;
    }

    /// <summary>Returns why the deletion of a resource must leave Kafka unchanged, or null if it need not.</summary>
    public async Task<string?> FindReasonToKeepAsync(KubeObject live, CancellationToken cancellationToken)
    {
        if (!KeptObjects.NeedsCheck(live))
            return null;
        var key = ResourceKinds.ParentOf(live)!;
        return await GetClusterAsync(key, cancellationToken) is { } cluster
            ? KeptObjects.FindReason(live, cluster, await ObserveAsync(cancellationToken))
            : $"{key} does not exist, or its namespace is not watched";
    }

    /// <summary>
    /// Returns the live cluster, or null if it does not exist. A cluster outside the watched namespaces counts as
    /// missing, because the worker may have no permission to read it, and another installation may manage it.
    /// </summary>
    public Task<KubeObject?> GetClusterAsync(ResourceKey cluster, CancellationToken cancellationToken)
    {
        var key = ResourceKinds.ObjectOf(cluster);
        return caches.Of(key.Type).Scope.Covers(key.Namespace)
            ? _reads.ReadAsync(key, () => kubernetes.GetAsync(key, cancellationToken), cancellationToken)
            : Task.FromResult<KubeObject?>(null);
    }

    /// <summary>Like <see cref="GetClusterAsync"/>, but also returns null if the cluster cannot be parsed.</summary>
    public async Task<Resource?> ReadClusterAsync(ResourceKey key, CancellationToken cancellationToken) =>
        await GetClusterAsync(key, cancellationToken) is { } live
            ? ResourceJson.TryRead(ResourceKinds.Get(key.Kind), live.Json, out _)
            : null;

    /// <summary>Returns the cached resources of all watched namespaces.</summary>
    public async Task<ObservedState> ObserveAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        return new ObservedState(caches.Observe());
    }
}
