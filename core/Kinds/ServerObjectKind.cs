namespace GitOpsKafka.Core.Kinds;

/// <summary>The base class of a kind that runs no pods and generates no objects.</summary>
public abstract class ServerObjectKind<TResource>(string plural) : KindDefinition<TResource>(plural)
    where TResource : Resource
{
    public override KindCategory Category => KindCategory.ServerObject;

    public sealed override ImmutableArray<ResourceType> GeneratedTypes => [];

    public sealed override ImmutableArray<ResourceType> WatchedTypes => [];
}
