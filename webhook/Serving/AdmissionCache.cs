using GitOpsKafka.Clients.Kubernetes.Watching;

namespace GitOpsKafka.Webhook.Serving;

/// <summary>
/// Provides the related resources from watch caches, so that no review waits for the API server. Thread-safe.
/// </summary>
internal sealed class AdmissionCache(WatchCaches caches)
{
    private Snapshot? _last;

    /// <summary>
    /// The reason why the webhook is not ready. It is null once all caches have synced, and stays null: if the CRD of
    /// one kind is deleted, the finalizers of the other kinds must still be removable.
    /// </summary>
    public string? NotReadyReason => caches.IsSynced ? null : "the watch caches have not synced yet";

    /// <summary>An immutable snapshot of the current resources.</summary>
    public IRelatedResources RelatedResources =>
        Observe() is { } observed ? new LiveRelatedResources(observed) : NoRelatedResources.Instance;

    /// <summary>
    /// Returns the watches that the webhook needs: the GitOpsKafka kinds, the objects that show which nodes restart,
    /// the PVCs, which protect their namespaces, and the StorageClasses, which show which volumes can expand. More
    /// watches would only cost permissions and memory.
    /// </summary>
    /// <param name="namespace">The namespaces to watch, separated by commas, or null for all namespaces.</param>
    public static IEnumerable<WatchScope> Scopes(string? @namespace) =>
        [
            .. ResourceKinds.All.Select(kind => new WatchScope(kind.Type, @namespace)),
            new WatchScope(ResourceType.StatefulSets, @namespace, MetadataKeys.Cluster),
            new WatchScope(ResourceType.Pods, @namespace, MetadataKeys.Cluster),
            new WatchScope(ResourceType.PersistentVolumeClaims, @namespace, MetadataKeys.Cluster),
            // StorageClasses are cluster-scoped, so a webhook that is limited to namespaces may not read them.
            .. @namespace is null ? new[] { new WatchScope(ResourceType.StorageClasses) } : [],
        ];

    /// <summary>
    /// Returns the cached state, or null if a cache is not synced or may be stale, so that no request is denied because
    /// of an object that may no longer exist.
    /// </summary>
    public ObservedState? Observe()
    {
        if (caches.IsStale)
            return null;
        // Reuse the last snapshot, because most reviews arrive while nothing changes.
        var version = caches.Version;
        if (_last is { } last && last.Version == version)
            return last.Observed;
        var observed = ObservedState.Unknown with { Objects = caches.Observe() };
        _last = new Snapshot(version, observed);
        return observed;
    }

    private sealed record Snapshot(long Version, ObservedState Observed);
}
