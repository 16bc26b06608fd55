using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>
/// The work queue of a loop over resources that have a parent. It starts with all cached resources. After that it
/// contains a resource only if the resource has changed, or if its parent is terminating or was deleted. The cost of a
/// pass therefore follows the changes and not the number of resources. Thread-safe, with one consumer.
/// </summary>
internal sealed class DependentQueue : IDisposable
{
    private readonly Lock _gate = new();
    private readonly ChangeSignal _additions = new();
    private readonly WatchCaches _caches;
    private readonly ResourceType[] _types;
    private readonly ResourceType[] _parentTypes;
    private HashSet<ObjectKey> _keys = [];
    private HashSet<ResourceKey> _lostParents = [];

    /// <param name="caches">The caches, which must be synced.</param>
    /// <param name="types">The types of the resources.</param>
    public DependentQueue(WatchCaches caches, IEnumerable<ResourceType> types)
    {
        _caches = caches;
        _types = [.. types];
        _parentTypes =
        [
            .. _types
                .SelectMany(type => ResourceKinds.Get(type.Kind).Parent?.Kinds ?? [])
                .Select(kind => ResourceKinds.Get(kind).Type),
        ];
        caches.ObjectChanged += OnObjectChanged;
        foreach (var live in AllResources())
            Add(live.Key);
    }

    /// <summary>Adds a resource, for example to retry it.</summary>
    public void Add(ObjectKey key)
    {
        lock (_gate)
            _keys.Add(key);
        _additions.Raise();
    }

    /// <summary>Completes when the queue is not empty.</summary>
    public async Task WaitAsync(CancellationToken cancellationToken)
    {
        var version = _additions.Version;
        lock (_gate)
        {
            if (_keys.Count > 0 || _lostParents.Count > 0)
                return;
        }

        await _additions.WaitAsync(version, cancellationToken);
    }

    /// <summary>Empties the queue, and returns the cached state of each queued resource that still exists.</summary>
    public List<KubeObject> Take()
    {
        HashSet<ObjectKey> keys;
        HashSet<ResourceKey> lostParents;
        lock (_gate)
        {
            keys = _keys;
            lostParents = _lostParents;
            _keys = [];
            _lostParents = [];
        }

        if (lostParents.Count > 0)
            keys.UnionWith(
                AllResources()
                    .Where(live => ResourceKinds.ParentOf(live) is { } parent && lostParents.Contains(parent))
                    .Select(live => live.Key)
            );
        return [.. keys.Select(Find).OfType<KubeObject>()];
    }

    public void Dispose() => _caches.ObjectChanged -= OnObjectChanged;

    private void OnObjectChanged(ObjectKey key)
    {
        if (_types.Contains(key.Type))
            Add(key);
        if (!_parentTypes.Contains(key.Type) || Find(key) is { IsTerminating: false })
            return;

        // A name that is not a valid key cannot be the parent of any resource.
        if (ResourceKey.TryOf(key.Type.Kind, key.Namespace, key.Name) is not { } parent)
            return;

        lock (_gate)
            _lostParents.Add(parent);
        _additions.Raise();
    }

    private KubeObject? Find(ObjectKey key) => _caches.Of(key.Type).Snapshot.GetValueOrDefault(key);

    private IEnumerable<KubeObject> AllResources() => _types.SelectMany(type => _caches.Of(type).Snapshot.Values);
}
