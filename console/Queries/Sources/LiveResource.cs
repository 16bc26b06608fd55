namespace GitOpsKafka.Queries.Sources;

/// <summary>A live resource, or the reconciler's own repository in the form of a source. Immutable.</summary>
/// <param name="Stored">The object that takes annotations. For the own repository, it is a ConfigMap.</param>
public sealed record LiveResource(KubeObject Resource, KubeObject Stored)
{
    public ResourceKey Key => ResourceKinds.ResourceOf(Resource.Key);

    public bool IsOwnRepository => Resource.Key != Stored.Key;
}
