using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Core.Kinds.ExternalServices;
using GitOpsKafka.Core.Kinds.Karapace.Registries;

namespace GitOpsKafka.Core.Kinds.Schemas;

/// <summary>References a schema registry of either kind. Immutable.</summary>
public sealed record RegistryRef : IReference
{
    [AllowedValues(SchemaRegistry.KindName, ExternalSchemaRegistry.KindName)]
    [Description("Either SchemaRegistry or ExternalSchemaRegistry. Defaults to SchemaRegistry.")]
    public string? Kind { get; init; }

    [Required, MinLength(1), MaxLength(NamePatterns.MaxSubdomainLength), DnsSubdomain]
    [Description("Name of the registry.")]
    public string Name { get; init; } = "";

    [MinLength(1), MaxLength(NamePatterns.MaxLabelLength), DnsLabel]
    [Description(
        "Namespace of the registry. Defaults to the namespace of this resource. Only an "
            + "ExternalSchemaRegistry can be in another namespace, and it must list this namespace in spec.tenants."
    )]
    public string? Namespace { get; init; }
}
