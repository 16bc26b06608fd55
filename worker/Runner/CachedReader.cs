using GitOpsKafka.Clients.Kubernetes.Watching;

namespace GitOpsKafka.Worker.Runner;

/// <summary>
/// Reads resources from the watch caches, which may lag behind the API server by any amount. Use it only where an
/// outdated result merely delays a change, or where a precondition verifies the result. Thread-safe.
/// </summary>
internal sealed class CachedReader(WatchCaches caches, IKubernetesApi kubernetes)
{
    private readonly CoalescedReads<ObjectKey, KubeObject?> _liveReads = new();

    /// <param name="cached">The cached object; null if the cache does not contain it.</param>
    /// <returns>False if the cache is not synced or has lost contact with the API server.</returns>
    public bool TryGet(ObjectKey key, out KubeObject? cached)
    {
        cached = null;
        if (caches.Find(key.Type) is not { IsStale: false } cache)
            return false;
        cached = cache.Snapshot.GetValueOrDefault(key);
        return true;
    }

    /// <summary>Returns whether the cache contains exactly this version of the object.</summary>
    public bool Contains(KubeObject live) =>
        TryGet(live.Key, out var cached) && cached?.ResourceVersion == live.ResourceVersion;

    /// <summary>
    /// Returns the parent of a waiting change, or null if it does not exist. If the cache is behind, the change only
    /// waits longer. A terminating parent fails the change, so the API server must confirm that state.
    /// </summary>
    public Task<KubeObject?> GetParentAsync(ResourceKey parent, CancellationToken cancellationToken)
    {
        var key = ResourceKinds.ObjectOf(parent);
        return TryGet(key, out var cached) && cached is not { IsTerminating: true }
            ? Task.FromResult(cached)
            : GetLiveAsync(key, cancellationToken);
    }

    /// <summary>
    /// Returns whether a parent has been created. A cached parent has been, however old the cache is. Never use the
    /// result to decide a deletion, because the parent may have been deleted since.
    /// </summary>
    public async Task<bool> WasCreatedAsync(ResourceKey parent, CancellationToken cancellationToken) =>
        await FindAsync(parent, cancellationToken) is not null;

    /// <summary>Returns a parent from the cache, however old that is, or else from the API server.</summary>
    public Task<KubeObject?> FindAsync(ResourceKey parent, CancellationToken cancellationToken)
    {
        var key = ResourceKinds.ObjectOf(parent);
        return TryGet(key, out var cached) && cached is { IsTerminating: false }
            ? Task.FromResult<KubeObject?>(cached)
            : GetLiveAsync(key, cancellationToken);
    }

    private Task<KubeObject?> GetLiveAsync(ObjectKey key, CancellationToken cancellationToken) =>
        _liveReads.ReadAsync(key, () => kubernetes.GetAsync(key, cancellationToken), cancellationToken);
}
