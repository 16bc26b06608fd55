using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Core.Policies;

namespace GitOpsKafka.Core.Kinds.ExternalServices;

/// <summary>A schema registry that GitOpsKafka does not run. Immutable.</summary>
[Description(
    "A schema registry that GitOpsKafka does not run, and that has the REST API of Confluent Schema Registry. "
        + "Deleting the resource never changes the registry."
)]
public sealed record ExternalSchemaRegistry : ExternalService
{
    public const string KindName = "ExternalSchemaRegistry";

    [Required]
    public ExternalSchemaRegistrySpec Spec { get; init; } = new();

    public ExternalRegistryStatus? Status { get; init; }

    internal override ExternalServiceSpec Common => Spec;

    internal override ExternalServiceStatus? CommonStatus => Status;

    internal override IReadOnlyList<ServiceTenant>? Tenants => Spec.Tenants;
}

public sealed record ExternalSchemaRegistrySpec : ExternalServiceSpec
{
    [MaxLength(Tenant.MaxCount)]
    [Description("Other namespaces whose Schemas can reference this registry, and their subject prefixes.")]
    public IReadOnlyList<ServiceTenant>? Tenants { get; init; }

    [MaxLength(Policy.MaxCount), Description(Policy.ListDescription)]
    public IReadOnlyList<Policy>? Policies { get; init; }
}
