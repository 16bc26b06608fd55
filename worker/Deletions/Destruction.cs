using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Worker.Deletions;

/// <summary>A write that cannot be undone. Immutable.</summary>
/// <param name="Server">The resource of the server that has the object; null for a Kubernetes object.</param>
internal sealed record Destruction(DestructibleType Type, string Name, ResourceKey? Server = null)
{
    public override string ToString() => $"{Type.Noun} {Name}";
}
