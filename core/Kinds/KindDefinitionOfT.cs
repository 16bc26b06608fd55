using GitOpsKafka.Core.Identity;

namespace GitOpsKafka.Core.Kinds;

/// <summary>The base class of a kind's definition. It passes typed resources to the module.</summary>
/// <typeparam name="TResource">The typed resource. Its name must be the name of the kind.</typeparam>
/// <param name="plural">The lowercase plural name in the Kubernetes API, such as <c>widgets</c>.</param>
public abstract class KindDefinition<TResource>(string plural)
    : KindDefinition(
        new ResourceType(ResourceKinds.Group, ResourceKinds.Version, plural, typeof(TResource).Name),
        typeof(TResource)
    )
    where TResource : Resource
{
    private static readonly ResourceIndex<TResource> ByGuardedName = new(resource =>
        Declarations.NameOf(resource) ?? ""
    );

    public sealed override bool IsDeletionProtected(Resource resource) => IsDeletionProtected((TResource)resource);

    internal sealed override bool CanRead(KubeObject live) => ResourceJson.TryRead<TResource>(live.Json) is not null;

    internal sealed override Change? Plan(ResourceDifference difference, ObservedState observed) =>
        Plan(difference, (TResource)difference.Desired.Value, observed);

    internal sealed override IEnumerable<Effect> PlanDeletion(KubeObject live, ObservedState observed) =>
        ResourceJson.TryRead<TResource>(live.Json) is { } resource ? PlanDeletion(resource, observed) : [];

    internal sealed override IEnumerable<Resource> FindByGuardedName(
        IRelatedResources related,
        string @namespace,
        string name
    ) => related.FindByIndex(ByGuardedName, @namespace, name);

    /// <inheritdoc cref="KindDefinition.IsDeletionProtected"/>
    protected abstract bool IsDeletionProtected(TResource resource);

    /// <inheritdoc cref="KindDefinition.Plan"/>
    private protected abstract Change? Plan(ResourceDifference difference, TResource resource, ObservedState observed);

    /// <inheritdoc cref="KindDefinition.PlanDeletion"/>
    protected abstract IEnumerable<Effect> PlanDeletion(TResource resource, ObservedState observed);
}
