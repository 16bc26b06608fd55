using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Kinds.Clusters.Rules;

/// <summary>A listener of a cluster, with its position in the spec. Immutable.</summary>
/// <param name="Index">The index in <c>spec.listeners</c>.</param>
internal readonly record struct ListenerEntry(int Index, Listener Listener)
{
    /// <summary>
    /// The path is created on demand, because a dozen rules check each listener and few of them report anything.
    /// </summary>
    public FieldPath Path => FieldPath.Spec.Field("listeners").Index(Index);
}
