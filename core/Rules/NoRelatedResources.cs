namespace GitOpsKafka.Core.Rules;

/// <summary>An empty set of related resources that reports itself as incomplete. Immutable and thread-safe.</summary>
public sealed class NoRelatedResources : IRelatedResources
{
    public static NoRelatedResources Instance { get; } = new();

    public bool IsComplete => false;
}
