using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Worker.Deletions;

/// <summary>
/// Keeps a server running while its terminating dependents are removed from it. Its volumes or storage topics outlive
/// it, so a new server with the same name would otherwise have the deleted users and connectors. Thread-safe.
/// </summary>
internal sealed class DependentRemovals(
    WatchCaches caches,
    UncachedObserver observer,
    WorkTracker work,
    TimeProvider time
)
{
    /// <summary>A server that has removed nothing for this long must still be deletable.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    /// <returns>Null if the deletion can proceed.</returns>
    public async Task<StepResult?> CheckAsync(DeleteRun run, CancellationToken cancellationToken)
    {
        if (run.IsObjectDeleted || run.Live.IsTerminating)
            return null;
        var dependents = FindFinalized(run.Request.Resource).ToList();
        var isStuck = IsStuck(run, dependents.Count);
        foreach (var cached in dependents)
        {
            // The webhook allows the deletion as soon as a dependent is terminating, which the cache may not show yet.
            var key = ResourceKinds.ResourceOf(cached.Key);
            if (await observer.GetLiveAsync(key, cancellationToken) is not { } live)
                continue;

            // The deletion of a user from the same commit may not have started yet.
            var message = $"the resource is deleted after {key} has been removed from it";
            if (WouldKeepAccess(key, run.Live) && !IsLeftOnPurpose(live, run.Live))
                return Wait($"{message}; to leave its access on the retained volumes, delete the cluster with kubectl");
            if (!live.IsTerminating)
                return null;

            // The removal starts only when the cache shows the deletion.
            if (!cached.IsTerminating)
                run.Dependents = null;
            if (!isStuck || !cached.IsTerminating)
                return Wait(message);
            run.RecordOnce($"left {key} in the server, which has not removed it within a minute");
        }

        return null;

        StepResult Wait(string message)
        {
            // A loop writes the status of a server.
            work.Set(run.Request.Resource, new Work(message));
            return new StepResult.Requeue(OrderingBlocks.DependentDeletionPending, message);
        }
    }

    private static bool WouldKeepAccess(ResourceKey dependent, KubeObject server) =>
        ResourceKinds.Get(dependent.Kind).Deletion.Destroys == DestructibleType.Credential
        && ResourceKinds.Get(server.Key.Type.Kind).Deletion.RetainsAccess(server);

    private static bool IsLeftOnPurpose(KubeObject dependent, KubeObject server) =>
        !dependent.IsTerminating
        && server.Annotation(MetadataKeys.Cascade) == "true"
        && dependent.Label(MetadataKeys.Source) != server.Label(MetadataKeys.Source);

    private bool IsStuck(DeleteRun run, int remaining)
    {
        if (run.Dependents?.Count != remaining)
            run.Dependents = (remaining, time.GetUtcNow());
        return time.GetUtcNow() - run.Dependents.Value.Since >= Timeout;
    }

    private IEnumerable<KubeObject> FindFinalized(ResourceKey server) =>
        from kind in ResourceKinds.All
        where kind.Parent?.Kinds.Contains(server.Kind) == true
        from live in caches.Find(kind.Type)?.Snapshot.Values ?? Enumerable.Empty<KubeObject>()
        where TeardownFinalizer.IsSetOn(live) && ResourceKinds.ParentOf(live) == server
        orderby kind.Deletion.Destroys
            == DestructibleType.Credential descending, live.IsTerminating descending, live.Key
        select live;
}
