using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Rules;

/// <summary>Looks up related resources by names that may not have been validated yet.</summary>
internal static class ResourceLookups
{
    /// <summary>Returns the key of the parent, or null if the resource has no valid reference to one.</summary>
    public static ResourceKey? TryParentKey(this Resource resource) => ResourceKinds.Of(resource).ParentOf(resource);

    /// <summary>Returns whether both resources reference the same parent.</summary>
    public static bool HasSameParentAs(this Resource resource, Resource other) =>
        resource.TryParentKey() == other.TryParentKey();

    /// <summary>
    /// Returns the parent of the resource, or null if it is unknown or of another kind. A parent in another namespace
    /// counts as unknown unless it grants this namespace, because messages would reveal its configuration.
    /// </summary>
    public static T? FindParent<T>(this IRelatedResources related, Resource resource)
        where T : Resource
    {
        if (resource.TryParentKey() is not { } key || related.Find(key) is not T parent)
            return null;
        var isVisible = key.Namespace == resource.Metadata.Namespace || TenantGrant.Find(resource, parent) is not null;
        return isVisible ? parent : null;
    }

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
    /// Returns the resources of the same kind and parent, in any namespace, that have the same key in an index. The
    /// result may include the resource itself.
    /// </summary>
    public static IEnumerable<T> WithSameKey<T>(this IRelatedResources related, T resource, ResourceIndex<T> index)
        where T : Resource =>
        related
            .FindByIndex(index, ResourceIndex.NamespaceOf(resource), index.KeyOf(resource))
            .Where(other => other.HasSameParentAs(resource));

    /// <summary>
    /// Returns the other resources of the same kind and parent, in any namespace, that have the same key in an index
    /// and hold their name. A resource that is not entitled to its name has no siblings and is none.
    /// </summary>
    public static IEnumerable<T> ActiveSiblings<T>(this IRelatedResources related, T resource, ResourceIndex<T> index)
        where T : Resource =>
        related
            .WithSameKey(resource, index)
            .Where(other =>
                other.HoldsName()
                && (other.Metadata.Namespace, other.Metadata.Name)
                    != (resource.Metadata.Namespace, resource.Metadata.Name)
                && related.MayBeEntitled(other)
                && related.MayBeEntitled(resource)
            );
}
