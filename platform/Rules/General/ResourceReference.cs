using GitOpsKafka.Platform.Kinds;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Rules.General;

/// <summary>A reference from a resource to another managed resource in the same namespace. Immutable.</summary>
/// <param name="Field">The field of <c>spec</c> that holds the reference.</param>
internal sealed record ResourceReference(string Field, string Kind, string Name)
{
    public FieldPath Path => FieldPath.Spec.Field(Field).Field("name");

    /// <summary>Returns the references of a resource, omitting fields that are not set.</summary>
    public static IEnumerable<ResourceReference> Of(Resource resource) =>
        from field in ResourceKinds.Of(resource).References
        let name = field.NameIn(resource)
        where name is not null
        select new ResourceReference(field.Field, field.Kind, name);

    /// <summary>Returns whether any kind has a reference to this kind.</summary>
    public static bool IsReferenced(KindDefinition kind) => KindsThatReference(kind.Name).Any();

    /// <summary>Returns the related resources that reference a resource and are not being deleted.</summary>
    public static IEnumerable<Resource> FindDependents(Resource resource, IRelatedResources related)
    {
        var kind = resource.GetType().Name;
        return KindsThatReference(kind)
            .SelectMany(dependent => related.OfKind(dependent.Name, resource.Metadata.Namespace))
            .Where(other =>
                other.Metadata.DeletionTimestamp is null
                && Of(other).Any(reference => reference.Kind == kind && reference.Name == resource.Metadata.Name)
            );
    }

    /// <summary>Returns whether the referenced resource is among the related resources.</summary>
    public bool Exists(Resource resource, IRelatedResources related) =>
        ResourceKey.TryOf(Kind, resource.Metadata.Namespace, Name) is { } key && related.Find(key) is not null;

    /// <summary>
    /// Returns whether another repository plausibly defines the referenced resource. A team's repository has its
    /// topics, but often not the platform that hosts them. A repository that has other resources of the referenced
    /// kind in the namespace, or of a kind above it such as a cluster, is expected to have this resource too.
    /// </summary>
    public bool MayBeInAnotherSource(string @namespace, IRelatedResources related)
    {
        for (var kind = Kind; kind is not null; kind = ResourceKinds.Get(kind).Parent?.Kind)
        {
            if (related.OfKind(kind, @namespace).Any())
                return false;
        }

        return true;
    }

    private static IEnumerable<KindDefinition> KindsThatReference(string kind) =>
        ResourceKinds.All.Where(other => other.References.Any(reference => reference.Kind == kind));
}
