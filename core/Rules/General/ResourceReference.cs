using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Rules.General;

/// <summary>A reference from a resource to another managed resource. Immutable.</summary>
/// <param name="Field">The field of <c>spec</c> that holds the reference.</param>
internal sealed record ResourceReference(string Field, string Kind, string Namespace, string Name)
{
    public FieldPath Path => FieldPath.Spec.Field(Field).Field("name");

    /// <summary>Returns the references of a resource, omitting fields that are not set.</summary>
    public static IEnumerable<ResourceReference> Of(Resource resource) =>
        from field in ResourceKinds.Of(resource).References
        let reference = field.ReferenceIn(resource)
        where reference?.Name is not null && field.Kinds.Contains(reference.Kind ?? field.Kind)
        select new ResourceReference(
            field.Field,
            reference!.Kind ?? field.Kind,
            reference.Namespace ?? resource.Metadata.Namespace,
            reference.Name
        );

    /// <summary>Returns whether any kind has a reference to this kind.</summary>
    public static bool IsReferenced(KindDefinition kind) => KindsThatReference(kind.Name).Any();

    /// <summary>Returns the related resources that reference a resource and are not being deleted.</summary>
    public static IEnumerable<Resource> FindDependents(Resource resource, IRelatedResources related)
    {
        var kind = resource.GetType().Name;
        return KindsThatReference(kind)
            .SelectMany(dependent =>
                dependent.Parent is { AcceptsNamespace: true }
                    ? related.InAllNamespaces(dependent.Name)
                    : related.OfKind(dependent.Name, resource.Metadata.Namespace)
            )
            .Where(other =>
                other.Metadata.DeletionTimestamp is null
                && Of(other)
                    .Any(reference =>
                        (reference.Kind, reference.Namespace, reference.Name)
                        == (kind, resource.Metadata.Namespace, resource.Metadata.Name)
                    )
                && TenantAccess.IsEntitledIn(resource, other)
            );
    }

    /// <summary>Returns whether the referenced resource is among the related resources.</summary>
    public bool Exists(IRelatedResources related) =>
        ResourceKey.TryOf(Kind, Namespace, Name) is { } key && related.Find(key) is not null;

    /// <summary>
    /// Returns whether another repository plausibly defines the referenced resource. A team's repository has its
    /// topics, but often not the platform that hosts them. A repository that has other resources of the referenced
    /// kind in the namespace, or of a kind above it such as a cluster, is expected to have this resource too.
    /// </summary>
    public bool MayBeInAnotherSource(IRelatedResources related)
    {
        for (var kind = Kind; kind is not null; kind = ResourceKinds.Get(kind).Parent?.Kind)
        {
            if (related.OfKind(kind, Namespace).Any())
                return false;
        }

        return true;
    }

    private static IEnumerable<KindDefinition> KindsThatReference(string kind) =>
        ResourceKinds.All.Where(other => other.References.Any(reference => reference.Kinds.Contains(kind)));
}
