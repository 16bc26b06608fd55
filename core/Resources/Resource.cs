namespace GitOpsKafka.Core.Resources;

/// <summary>
/// The typed form of a resource in the API group <c>gitopskafka.io</c>. Each derived type is one kind. Immutable.
/// </summary>
public abstract record Resource
{
    public string ApiVersion { get; init; } = ResourceKinds.ApiVersion;

    public string Kind { get; init; } = "";

    public ResourceMetadata Metadata { get; init; } = new();

    public ResourceKey Key => ResourceKey.Of(Kind, Metadata.Namespace, Metadata.Name);
}
