using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Clusters.Listeners;

/// <summary>
/// Selects the pods or the IP address range that may connect, as in a NetworkPolicy. Immutable. Source:
/// https://kubernetes.io/docs/concepts/services-networking/network-policies/#behavior-of-to-and-from-selectors.
/// </summary>
public sealed record NetworkPolicyPeer
{
    [Description(
        "Selects pods by label. Without namespaceSelector, it selects pods in the namespace " + "of the KafkaCluster."
    )]
    public LabelSelector? PodSelector { get; init; }

    [Description("Selects namespaces by label. Without podSelector, it selects all pods in those namespaces.")]
    public LabelSelector? NamespaceSelector { get; init; }

    [Description("Selects an IP address range. Cannot be combined with the selectors.")]
    public IpBlock? IpBlock { get; init; }
}

public sealed record IpBlock
{
    [Required, MinLength(1), MaxLength(64), Description("IP address range in CIDR notation, such as 10.0.0.0/8.")]
    public string Cidr { get; init; } = "";

    [MaxLength(64), Description("CIDR ranges within cidr that are excluded.")]
    public IReadOnlyList<string> Except { get; init; } = [];
}
