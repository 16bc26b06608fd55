using System.ComponentModel;

namespace GitOpsKafka.Core.Kinds.Clusters.Healing;

/// <summary>The request to give a node new, empty volumes. Immutable.</summary>
public sealed record ReplacementRequest
{
    [Description("The ID of the broker or the controller.")]
    public int NodeId { get; init; }

    public override string ToString() => $"{NodeId}";
}
