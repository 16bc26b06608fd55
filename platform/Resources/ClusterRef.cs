using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Platform.Resources;

public sealed record ClusterRef
{
    [
        Required,
        MinLength(1),
        MaxLength(NamePatterns.MaxSubdomainLength),
        RegularExpression(NamePatterns.Subdomain, ErrorMessage = NamePatterns.SubdomainHint)
    ]
    [Description("Name of the KafkaCluster.")]
    public string Name { get; init; } = "";
}
