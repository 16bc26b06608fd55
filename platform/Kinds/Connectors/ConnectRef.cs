using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Platform.Kinds.Connect;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Connectors;

/// <summary>References a Connect cluster of either kind in the same namespace. Immutable.</summary>
public sealed record ConnectRef : IReference
{
    [AllowedValues(KafkaConnect.KindName, "ExternalKafkaConnect")]
    [Description("Either KafkaConnect or ExternalKafkaConnect. Defaults to KafkaConnect.")]
    public string? Kind { get; init; }

    [
        Required,
        MinLength(1),
        MaxLength(NamePatterns.MaxSubdomainLength),
        RegularExpression(NamePatterns.Subdomain, ErrorMessage = NamePatterns.SubdomainHint)
    ]
    [Description("Name of the Connect cluster, in the same namespace.")]
    public string Name { get; init; } = "";
}
