namespace GitOpsKafka.Core.Policies;

/// <summary>
/// Related resources in which some replace those with the same key, such as a cluster with its new policies. Indexes
/// show only the underlying resources. Immutable and thread-safe.
/// </summary>
internal sealed class OverlaidResources(IRelatedResources underlying, IRelatedResources replacements)
    : IRelatedResources
{
    public bool IsComplete => underlying.IsComplete;

    public Resource? Find(ResourceKey key) => replacements.Find(key) ?? underlying.Find(key);

    public IEnumerable<Resource> OfKind(string kind, string @namespace) =>
        replacements
            .OfKind(kind, @namespace)
            .UnionBy(underlying.OfKind(kind, @namespace), resource => resource.Metadata.Name, StringComparer.Ordinal);

    public IEnumerable<T> FindByIndex<T>(ResourceIndex<T> index, string @namespace, string key)
        where T : Resource => underlying.FindByIndex(index, @namespace, key);
}
