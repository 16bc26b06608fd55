using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Rules;

/// <summary>Forwards queries to a set of related resources and records them. Not thread-safe.</summary>
internal sealed class RecordingRelatedResources(RelatedResourceSet set) : IRelatedResources
{
    private readonly HashSet<RelatedQuery> _queries = [];

    public IReadOnlyCollection<RelatedQuery> Queries => _queries;

    public bool IsComplete => set.IsComplete;

    public Resource? Find(ResourceKey key)
    {
        _queries.Add(new RelatedQuery(key.Kind, key.Namespace, key.Name));
        return set.Find(key);
    }

    public IEnumerable<Resource> InAllNamespaces(string kind)
    {
        _queries.Add(new RelatedQuery(kind));
        return set.InAllNamespaces(kind);
    }

    public IEnumerable<Resource> OfKind(string kind, string @namespace)
    {
        _queries.Add(new RelatedQuery(kind, @namespace));
        return set.OfKind(kind, @namespace);
    }

    public IEnumerable<T> FindByIndex<T>(ResourceIndex<T> index, string @namespace, string key)
        where T : Resource
    {
        _queries.Add(new RelatedQuery(typeof(T).Name, @namespace, key, index));
        return set.FindByIndex(index, @namespace, key);
    }
}
