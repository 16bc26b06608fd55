namespace GitOpsKafka.Core.Planning.Claims;

/// <summary>The topics of one cluster that a resource needs to itself. Immutable.</summary>
/// <param name="Contains">Returns whether the topic with the given name is claimed.</param>
/// <param name="ContainsSchemaTopics">Whether the topic of every schema registry is claimed, whatever its name.</param>
public sealed record TopicClaim(Hold Hold, ResourceKey Cluster, Func<string, bool> Contains, bool ContainsSchemaTopics)
{
    /// <summary>Whether the claim only prevents the creation of topics.</summary>
    public bool IsOnlyForNewTopics { get; init; }

    /// <summary>Returns whether the offsets of a group in the claimed topics are claimed too.</summary>
    public Func<string, bool> ContainsGroup { get; init; } = _ => false;
}
