using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Identity;

/// <summary>
/// Finds the resources that declare the same topic, user, subject or connector, in any namespace and through any
/// resource that refers to the same server. Pure. See decision 0065.
/// </summary>
public static class Declarations
{
    /// <summary>Returns whether the resource waits for a successor to take over.</summary>
    public static bool IsYielding(this Resource resource) =>
        (resource as IServerObject)?.Status?.Removal?.Reason == OrderingBlocks.HandoverPending;

    /// <summary>Returns whether the resource reserves its name: it is neither being deleted nor yielding.</summary>
    internal static bool HoldsName(this Resource resource) =>
        resource.Metadata.DeletionTimestamp is null && !resource.IsYielding();

    /// <summary>Returns whether the resource manages a topic, user, subject or connector.</summary>
    public static bool IsServerObject(Resource resource) => resource is IServerObject;

    /// <summary>Returns the <see cref="IServerObject.Name"/>, or null if the resource has no such object.</summary>
    internal static string? NameOf(Resource? resource) => (resource as IServerObject)?.Name;

    /// <summary>Returns whether another live resource holds the name of the resource's object.</summary>
    public static bool HasSuccessor(Resource resource, ObservedState observed) =>
        FindSuccessors(resource, observed).Any();

    /// <summary>
    /// Returns whether all successors are younger and from Git. If Git has removed them too, they leave the object to
    /// this resource.
    /// </summary>
    public static bool MayOutliveSuccessors(Resource resource, ObservedState observed) =>
        FindSuccessors(resource, observed)
            .All(other =>
                other.Metadata.Labels.ContainsKey(MetadataKeys.Source)
                && Duplicates.AgeOf(other, observed).CompareTo(Duplicates.AgeOf(resource, observed)) > 0
            );

    /// <summary>
    /// Returns whether a name is not the one that the resource declares, as for a connector of a mirror.
    /// </summary>
    public static bool IsFurtherName(Resource resource, string name) => NameOf(resource) != name;

    /// <summary>Returns whether a live resource declares a further name of another one, on the same server.</summary>
    public static bool HasOtherOwner(Resource resource, string name, ObservedState observed)
    {
        var own = ResourceKinds.Of(resource);
        var related = new LiveRelatedResources(observed);
        return own.ParentOf(resource) is { } server
            && ResourceKinds
                .All.Where(kind => kind.Deletion.Destroys == own.Deletion.Destroys)
                .SelectMany(kind => kind.FindByGuardedName(related, server.Namespace, name))
                .Any(other =>
                    other.Key != resource.Key
                    && other.TryParentKey() == server
                    && other.HoldsName()
                    && related.MayBeEntitled(other)
                );
    }

    /// <summary>Returns the other live resources that declare the same object and are entitled to it.</summary>
    public static IEnumerable<Resource> FindOthers(Resource resource, ObservedState observed) =>
        FindOthers(resource, new LiveRelatedResources(observed), (own, other) => own.IsSameAs(other));

    /// <summary>Returns the other entitled resources with the same name, on the same or a matching server.</summary>
    /// <param name="matches">Compares the server of the resource with another one.</param>
    internal static IEnumerable<Resource> FindOthers(
        Resource resource,
        IRelatedResources related,
        Func<ServerIdentity, ServerIdentity, bool> matches
    ) =>
        resource.TryParentKey() is { } parent
            ? FindOn(parent, resource, related).Concat(FindThroughOtherParents(resource, related, matches))
            : [];

    /// <summary>Like <c>FindOthers</c>, but without the resources that have the same parent.</summary>
    internal static IEnumerable<Resource> FindThroughOtherParents(
        Resource resource,
        IRelatedResources related,
        Func<ServerIdentity, ServerIdentity, bool> matches
    ) => FindOtherParents(resource, related, matches).SelectMany(parent => FindOn(parent, resource, related));

    /// <summary>Returns the resources other than the parent whose server matches that of the parent.</summary>
    internal static IEnumerable<ResourceKey> FindOtherParents(
        Resource resource,
        IRelatedResources related,
        Func<ServerIdentity, ServerIdentity, bool> matches
    )
    {
        if (resource.TryParentKey() is not { } parent || ServerOf(parent, related) is not { IsComparable: true } own)
            return [];
        // Two servers that GitOpsKafka runs are never the same.
        return from kind in ResourceKinds.Of(resource).Parent!.Kinds
            where kind != parent.Kind || ServerPolicy.ForKind(kind).HasOtherOwners
            from other in related.InAllNamespaces(kind)
            where other is IServerResource server && matches(own, server.Identity) && other.Key != parent
            select other.Key;
    }

    internal static ServerIdentity? ServerOf(ResourceKey parent, IRelatedResources related) =>
        (related.Find(parent) as IServerResource)?.Identity;

    /// <summary>Parses a live resource. Returns null if it is unreadable, or manages no object in a server.</summary>
    public static Resource? ReadServerObject(KubeObject live) =>
        LiveRelatedResources.Read(live) is IServerObject and Resource resource ? resource : null;

    /// <summary>Returns how a message for the reader may name the other resource.</summary>
    internal static string Describe(Resource reader, Resource other) =>
        TenantAccess.IsHiddenFrom(reader, other) ? $"a {other.Kind} in another namespace" : other.Key.ToString();

    private static IEnumerable<Resource> FindSuccessors(Resource resource, ObservedState observed) =>
        FindOthers(resource, observed)
            .Where(other =>
                other.HoldsName()
                && (resource as IServerObject)?.MustNotLeaveTo(other) != true
                && Duplicates.IsCredible(other, resource, new LiveRelatedResources(observed))
            );

    private static IEnumerable<Resource> FindOn(ResourceKey parent, Resource resource, IRelatedResources related)
    {
        var kind = ResourceKinds.Of(resource);
        if (NameOf(resource) is not { } name)
            return [];
        return kind.FindByGuardedName(related, parent.Namespace, name)
            .Where(other =>
                (other.Metadata.Namespace, other.Metadata.Name) != (resource.Metadata.Namespace, resource.Metadata.Name)
                && other.TryParentKey() == parent
                // A resource was entitled when it began to yield, and the same commit may have moved its grant.
                && (related.MayBeEntitled(other) || other.IsYielding())
            );
    }
}
