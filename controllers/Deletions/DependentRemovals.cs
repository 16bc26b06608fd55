using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Deletions;

/// <summary>
/// Keeps a server running while its terminating dependents are removed from it. Its volumes or storage topics outlive
/// it, so a new server with the same name would otherwise have the deleted users and connectors. Thread-safe.
/// </summary>
internal sealed class DependentRemovals(WatchCaches caches, UncachedObserver observer, TimeProvider time)
{
    /// <summary>A server that does not respond must still be deletable.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    /// <returns>Null if the deletion can proceed.</returns>
    public async Task<StepResult?> CheckAsync(DeleteRun run, CancellationToken cancellationToken)
    {
        if (run.IsObjectDeleted || run.Live.IsTerminating || time.GetUtcNow() - run.StartedAt >= Timeout)
            return null;
        foreach (var dependent in FindFinalized(run.Request.Resource))
        {
            // The webhook allows the deletion as soon as a dependent is terminating, which the cache may not show yet.
            if (await observer.GetLiveAsync(dependent, cancellationToken) is not { } live)
                continue;
            return live.IsTerminating
                ? new StepResult.Requeue(
                    OrderingBlocks.DependentDeletionPending,
                    $"the resource is deleted after {dependent} has been removed from it"
                )
                : null;
        }

        return null;
    }

    private IEnumerable<ResourceKey> FindFinalized(ResourceKey server) =>
        from kind in ResourceKinds.All
        where kind.Parent?.Kinds.Contains(server.Kind) == true
        from live in caches.Find(kind.Type)?.Snapshot.Values ?? Enumerable.Empty<KubeObject>()
        where TeardownFinalizer.IsSetOn(live) && ResourceKinds.ParentOf(live) == server
        orderby live.IsTerminating descending, live.Key
        select ResourceKinds.ResourceOf(live.Key);
}
