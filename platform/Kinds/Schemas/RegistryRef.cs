using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Platform.Kinds.Registries;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Schemas;

/// <summary>References a schema registry of either kind in the same namespace. Immutable.</summary>
public sealed record RegistryRef : IReference
{
    [AllowedValues(SchemaRegistry.KindName, "ExternalSchemaRegistry")]
    [Description("Either SchemaRegistry or ExternalSchemaRegistry. Defaults to SchemaRegistry.")]
    public string? Kind { get; init; }

    [
        Required,
        MinLength(1),
        MaxLength(NamePatterns.MaxSubdomainLength),
        RegularExpression(NamePatterns.Subdomain, ErrorMessage = NamePatterns.SubdomainHint)
    ]
    [Description("Name of the registry, in the same namespace.")]
    public string Name { get; init; } = "";
}
