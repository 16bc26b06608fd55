namespace GitOpsKafka.Core.Rules;

/// <summary>
/// A fixed set of related resources, such as a repository at one commit or a snapshot. If keys are duplicated, the
/// first resource is used. Immutable and thread-safe.
/// </summary>
public sealed class RelatedResourceSet : IRelatedResources
{
    private readonly Dictionary<(string Kind, string Namespace, string Name), Resource> _byKey = [];
    private readonly ILookup<(string Kind, string Namespace), Resource> _byNamespace;
    private readonly ILookup<string, Resource> _byKind;
    private readonly ConcurrentDictionary<ResourceIndex, ILookup<(string Namespace, string Key), Resource>> _indexes =
    [];

    /// <param name="isComplete">Whether a resource that is not in the set is known not to exist.</param>
    public RelatedResourceSet(IEnumerable<Resource> resources, bool isComplete)
    {
        IsComplete = isComplete;
        if (resources.TryGetNonEnumeratedCount(out var count))
            _byKey.EnsureCapacity(count);
        foreach (var resource in resources)
            _byKey.TryAdd((resource.GetType().Name, resource.Metadata.Namespace, resource.Metadata.Name), resource);
        _byKind = _byKey.ToLookup(entry => entry.Key.Kind, entry => entry.Value);
        _byNamespace = _byKey.ToLookup(entry => (entry.Key.Kind, entry.Key.Namespace), entry => entry.Value);
    }

    public bool IsComplete { get; }

    public Resource? Find(ResourceKey key) => _byKey.GetValueOrDefault((key.Kind, key.Namespace, key.Name));

    public IEnumerable<Resource> InAllNamespaces(string kind) => _byKind[kind];

    public IEnumerable<Resource> OfKind(string kind, string @namespace) => _byNamespace[(kind, @namespace)];

    public IEnumerable<T> FindByIndex<T>(ResourceIndex<T> index, string @namespace, string key)
        where T : Resource
    {
        var table = _indexes.GetOrAdd(index, _ =>
            InAllNamespaces(typeof(T).Name)
                .ToLookup(resource => (ResourceIndex.NamespaceOf(resource), index.KeyOf(resource)))
        );
        return table[(@namespace, key)].Cast<T>();
    }
}
