namespace GitOpsKafka.Clients.Kubernetes.Watching;

/// <summary>Applies lists and watch events to a snapshot. Pure. Thread-safe.</summary>
internal static class Snapshots
{
    public static ImmutableDictionary<ObjectKey, KubeObject> Empty { get; } =
        ImmutableDictionary<ObjectKey, KubeObject>.Empty;

    /// <summary>
    /// Converts a list to a snapshot. Unchanged objects keep their instances, and the old snapshot is returned if
    /// nothing changed.
    /// </summary>
    public static ImmutableDictionary<ObjectKey, KubeObject> Replace(
        this ImmutableDictionary<ObjectKey, KubeObject> old,
        ImmutableArray<KubeObject> list
    )
    {
        var next = ImmutableDictionary.CreateBuilder<ObjectKey, KubeObject>();
        var isChanged = list.Length != old.Count;
        foreach (var item in list)
        {
            var cached = old.GetValueOrDefault(item.Key);
            var isUnchanged =
                cached is not null && cached.ResourceVersion == item.ResourceVersion && cached.Uid == item.Uid;
            isChanged |= !isUnchanged;
            next[item.Key] = isUnchanged ? cached! : item;
        }

        return isChanged ? next.ToImmutable() : old;
    }

    public static ImmutableDictionary<ObjectKey, KubeObject> With(
        this ImmutableDictionary<ObjectKey, KubeObject> old,
        WatchEvent change
    )
    {
        var next = change switch
        {
            { Type: WatchEventType.Added or WatchEventType.Modified, Object: { } live } => old.SetItem(live.Key, live),
            { Type: WatchEventType.Deleted, Object: { } deleted } => old.Remove(deleted.Key),
            _ => old,
        };
        if (ReferenceEquals(next, old))
            return old;
        SnapshotChanges.Record(old, next, change.Object!.Key);
        LiveIndexes.CarryOver(old, next, change.Object.Key);
        return next;
    }
}
