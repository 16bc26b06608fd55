using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.ExternalServices;

namespace GitOpsKafka.Core.Kinds.Connectors;

/// <summary>References a Connect cluster of either kind. Immutable.</summary>
public sealed record ConnectRef : IReference
{
    [AllowedValues(KafkaConnect.KindName, ExternalKafkaConnect.KindName)]
    [Description("Either KafkaConnect or ExternalKafkaConnect. Defaults to KafkaConnect.")]
    public string? Kind { get; init; }

    [Required, MinLength(1), MaxLength(NamePatterns.MaxSubdomainLength), DnsSubdomain]
    [Description("Name of the Connect cluster.")]
    public string Name { get; init; } = "";

    [MinLength(1), MaxLength(NamePatterns.MaxLabelLength), DnsLabel]
    [Description(
        "Namespace of the Connect cluster. Defaults to the namespace of this resource. Only an "
            + "ExternalKafkaConnect can be in another namespace, and it must list this namespace in spec.tenants."
    )]
    public string? Namespace { get; init; }
}
