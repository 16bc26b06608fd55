namespace GitOpsKafka.Core.Rules;

/// <summary>
/// The other resources that cross-resource rules check. A missing resource never causes a denial, because it may follow
/// in the same commit, or the cache may lag.
/// </summary>
public interface IRelatedResources
{
    /// <summary>
    /// Whether a resource that is not found is known not to exist. False while a cache is empty or syncing. Default
    /// true.
    /// </summary>
    bool IsComplete => true;

    /// <summary>Returns the resource, or null if it is unknown. Default null.</summary>
    Resource? Find(ResourceKey key) => null;

    /// <summary>Returns the known resources of a kind. The list may be incomplete. Default none.</summary>
    IEnumerable<T> InAllNamespaces<T>()
        where T : Resource => InAllNamespaces(typeof(T).Name).Cast<T>();

    /// <inheritdoc cref="InAllNamespaces{T}()"/>
    IEnumerable<Resource> InAllNamespaces(string kind) => [];

    /// <summary>
    /// Returns the known resources of a kind in a namespace, without duplicates. The list may be incomplete. Default
    /// none.
    /// </summary>
    IEnumerable<T> OfKind<T>(string @namespace)
        where T : Resource => OfKind(typeof(T).Name, @namespace).Cast<T>();

    /// <inheritdoc cref="OfKind{T}(string)"/>
    IEnumerable<Resource> OfKind(string kind, string @namespace) => [];

    /// <summary>
    /// Returns the resources that have a key in an index, and whose <see cref="ResourceIndex.NamespaceOf"/> is the
    /// given namespace. The default scans all resources of the kind, which suits only small sets.
    /// </summary>
    IEnumerable<T> FindByIndex<T>(ResourceIndex<T> index, string @namespace, string key)
        where T : Resource =>
        InAllNamespaces<T>()
            .Where(resource => ResourceIndex.NamespaceOf(resource) == @namespace && index.KeyOf(resource) == key);

    /// <summary>
    /// Returns whether a storage class allows volume expansion, or null while that is unknown. Default null.
    /// </summary>
    bool? AllowsVolumeExpansion(string storageClass) => null;

    /// <summary>
    /// Returns the size in a volume claim template of a StatefulSet. During an expansion, this is still the old size.
    /// Returns null if there is no such template or its size is unknown. Default null.
    /// </summary>
    Quantity? ClaimTemplateSize(string @namespace, string statefulSet, string template) => null;
}
