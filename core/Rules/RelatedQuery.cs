namespace GitOpsKafka.Core.Rules;

/// <summary>One query that a rule sent to the related resources. Immutable.</summary>
/// <param name="Namespace">Null for a query of all namespaces.</param>
/// <param name="Key">The name of a resource, or its key in <paramref name="Index"/>; null for a list.</param>
internal readonly record struct RelatedQuery(
    string Kind,
    string? Namespace = null,
    string? Key = null,
    ResourceIndex? Index = null
)
{
    /// <summary>Returns every query whose result contains the resource.</summary>
    /// <param name="indexes">The indexes of the resource's kind.</param>
    public static IEnumerable<RelatedQuery> ThatFind(Resource resource, IEnumerable<ResourceIndex> indexes)
    {
        var kind = resource.GetType().Name;
        var @namespace = resource.Metadata.Namespace;
        yield return new RelatedQuery(kind);
        yield return new RelatedQuery(kind, @namespace);
        yield return new RelatedQuery(kind, @namespace, resource.Metadata.Name);
        foreach (var index in indexes)
            yield return In(index, resource);
    }

    /// <summary>Returns the query that finds the resource in an index of its kind.</summary>
    public static RelatedQuery In(ResourceIndex index, Resource resource) =>
        new(resource.GetType().Name, ResourceIndex.NamespaceOf(resource), index.KeyOf(resource), index);
}
