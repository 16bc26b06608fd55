using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Rules;

/// <summary>Looks up related resources by names that may not have been validated yet.</summary>
internal static class ResourceLookups
{
    /// <summary>
    /// Returns the named resource in the namespace of the resource. This requires related resources that can list the
    /// kind.
    /// </summary>
    public static T? FindSibling<T>(this IRelatedResources related, Resource resource, string name)
        where T : Resource =>
        related.OfKind<T>(resource.Metadata.Namespace).FirstOrDefault(other => other.Metadata.Name == name);

    /// <summary>Returns the other resources of the same kind and namespace that are not being deleted.</summary>
    public static IEnumerable<T> ActiveSiblings<T>(this IRelatedResources related, T resource)
        where T : Resource =>
        related
            .OfKind<T>(resource.Metadata.Namespace)
            .Where(other => other.Metadata.Name != resource.Metadata.Name && other.Metadata.DeletionTimestamp is null);

    /// <summary>
    /// Returns the other resources of the same kind and namespace that have the same key in an index and are not being
    /// deleted.
    /// </summary>
    public static IEnumerable<T> ActiveSiblings<T>(this IRelatedResources related, T resource, ResourceIndex<T> index)
        where T : Resource =>
        related
            .FindByIndex(index, resource.Metadata.Namespace, index.KeyOf(resource))
            .Where(other => other.Metadata.Name != resource.Metadata.Name && other.Metadata.DeletionTimestamp is null);
}
