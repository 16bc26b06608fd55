using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Platform.Resources;

/// <summary>
/// Who may connect, written as in a NetworkPolicy: pods, or a network. Immutable.
/// Source: https://kubernetes.io/docs/concepts/services-networking/network-policies/#behavior-of-to-and-from-selectors.
/// </summary>
public sealed record NetworkPolicyPeer
{
    [Description("Pods by their labels; without namespaceSelector those in the namespace of the cluster.")]
    public LabelSelector? PodSelector { get; init; }

    [Description("Namespaces by their labels; without podSelector all pods in them.")]
    public LabelSelector? NamespaceSelector { get; init; }

    [Description("A network, in place of selectors.")]
    public IpBlock? IpBlock { get; init; }
}

public sealed record IpBlock
{
    [Required, MinLength(1), MaxLength(64), Description("The network, for example 10.0.0.0/8.")]
    public string Cidr
    {
        get;
        init => (field, IsNetwork) = (value, NetworkText.IsLegal(value));
    } = "";

    [MaxLength(64), Description("Smaller networks within it that may not connect.")]
    public IReadOnlyList<string> Except { get; init; } = [];

    /// <summary>Whether <see cref="Cidr"/> is one. Found out when that is read: a cluster has up to a thousand, and is judged far more often than they change.</summary>
    internal bool IsNetwork { get; private init; }
}
