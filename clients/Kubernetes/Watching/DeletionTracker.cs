namespace GitOpsKafka.Clients.Kubernetes.Watching;

/// <summary>
/// Tracks the resources and generated objects that were observed to be deleted and have not been recreated.
/// This distinguishes a manual deletion from an object that never existed. The state is only in memory. Thread-safe.
/// </summary>
internal sealed class DeletionTracker
{
    /// <summary>
    /// Above this limit, all entries are dropped. A deleted object is then still recreated, but the deletion is not
    /// reported as drift.
    /// </summary>
    private const int MaxEntries = 10_000;

    private readonly Lock _gate = new();
    private volatile ImmutableDictionary<ObjectKey, ObservedDeletion> _all = ImmutableDictionary<
        ObjectKey,
        ObservedDeletion
    >.Empty;

    public ImmutableDictionary<ObjectKey, ObservedDeletion> All => _all;

    public void Record(WatchEvent change)
    {
        if (change is { Type: WatchEventType.Deleted, Object: { } deleted })
            Record([deleted], []);
        else if (change.Object is { } live && _all.ContainsKey(live.Key))
            Record([], [live]);
    }

    /// <summary>
    /// Records the objects that are missing from a new list. They were deleted while no watch was running.
    /// </summary>
    public void Record(
        ImmutableDictionary<ObjectKey, KubeObject> before,
        ImmutableDictionary<ObjectKey, KubeObject> after
    ) =>
        Record(
            before.Values.Where(previous => !after.ContainsKey(previous.Key)),
            after.Values.Where(live => _all.ContainsKey(live.Key))
        );

    private static bool IsTracked(ResourceType type) =>
        type.Group == ResourceKinds.Group
        || ResourceKinds.GeneratedTypes.Contains(type)
        || OptionalTypes.All.Contains(type);

    private void Record(IEnumerable<KubeObject> deleted, IEnumerable<KubeObject> recreated)
    {
        lock (_gate)
        {
            var all = _all.RemoveRange(recreated.Select(live => live.Key))
                .SetItems(
                    deleted
                        .Where(previous => IsTracked(previous.Key.Type))
                        .Select(previous => KeyValuePair.Create(previous.Key, ObservedDeletion.Of(previous)))
                );
            _all = all.Count > MaxEntries ? ImmutableDictionary<ObjectKey, ObservedDeletion>.Empty : all;
        }
    }
}
