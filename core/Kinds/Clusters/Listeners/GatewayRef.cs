using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Clusters.Listeners;

/// <summary>Names a Gateway of the Gateway API, or one of its listeners. Immutable.</summary>
public sealed record GatewayRef
{
    [Required, MaxLength(NamePatterns.MaxSubdomainLength), DnsSubdomain]
    [Description("Name of the Gateway.")]
    public string Name { get; init; } = "";

    [MaxLength(NamePatterns.MaxLabelLength), DnsLabel]
    [Description("Namespace of the Gateway. Defaults to the namespace of the cluster.")]
    public string? Namespace { get; init; }

    [MaxLength(NamePatterns.MaxSubdomainLength), DnsSubdomain]
    [Description(
        "Name of the Gateway's listener, which must have the TLS mode Passthrough. Defaults to all listeners."
    )]
    public string? SectionName { get; init; }
}
