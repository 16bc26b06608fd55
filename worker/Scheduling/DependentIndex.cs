using GitOpsKafka.Clients.Kubernetes.Watching;

namespace GitOpsKafka.Worker.Scheduling;

/// <summary>
/// Finds the cached resources that reference a parent, at a cost that does not depend on the other parents.
/// Thread-safe.
/// </summary>
internal sealed class DependentIndex
{
    private readonly Lock _gate = new();
    private readonly WatchCaches _caches;
    private readonly Dictionary<ResourceKey, Family> _byParent = [];
    private readonly Dictionary<ObjectKey, Family> _byDependent = [];

    private readonly HashSet<ResourceType> _types =
    [
        .. ResourceKinds.All.Where(kind => kind.Parent is not null).Select(kind => kind.Type),
    ];

    public DependentIndex(WatchCaches caches)
    {
        _caches = caches;
        caches.ObjectChanged += Update;
        foreach (var key in _types.SelectMany(type => caches.Of(type).Snapshot.Keys))
            Update(key);
    }

    /// <summary>Returns the keys in no particular order. The parent does not need to exist.</summary>
    public List<ObjectKey> Of(ObjectKey parent)
    {
        // A name that is not a valid key cannot be the parent of any resource.
        if (ResourceKey.TryOf(parent.Type.Kind, parent.Namespace, parent.Name) is not { } key)
            return [];
        lock (_gate)
            return [.. _byParent.GetValueOrDefault(key)?.Dependents ?? []];
    }

    private void Update(ObjectKey key)
    {
        if (!_types.Contains(key.Type))
            return;
        lock (_gate)
        {
            var parent = _caches.Of(key.Type).Snapshot.TryGetValue(key, out var live)
                ? ResourceKinds.ParentOf(live)
                : null;
            if (_byDependent.GetValueOrDefault(key)?.Parent == parent)
                return;
            if (_byDependent.Remove(key, out var previous))
            {
                previous.Dependents.Remove(key);
                if (previous.Dependents.Count == 0)
                    _byParent.Remove(previous.Parent);
            }

            if (parent is null)
                return;
            if (!_byParent.TryGetValue(parent, out var family))
                _byParent[parent] = family = new Family(parent, []);
            family.Dependents.Add(key);
            _byDependent[key] = family;
        }
    }

    private sealed record Family(ResourceKey Parent, HashSet<ObjectKey> Dependents);
}
