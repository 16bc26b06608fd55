using System.ComponentModel;
using GitOpsKafka.Platform.Kinds.Clusters.Requests;

namespace GitOpsKafka.Platform.Kinds.Clusters.Healing;

/// <summary>The request to give a node new, empty volumes. Immutable.</summary>
public sealed record ReplacementRequest : IRequestParameters
{
    [Description("The ID of the broker or the controller.")]
    public int NodeId { get; init; }

    public string ToTarget() => $"{NodeId}";

    public string Describe() => $"replace node {NodeId}";
}
