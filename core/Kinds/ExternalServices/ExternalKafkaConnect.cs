using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.ExternalServices;

/// <summary>A Kafka Connect cluster that GitOpsKafka does not run. Immutable.</summary>
[Description(
    "A Kafka Connect cluster that GitOpsKafka does not run. Deleting the resource never changes the Connect cluster."
)]
public sealed record ExternalKafkaConnect : ExternalService
{
    public const string KindName = "ExternalKafkaConnect";

    [Required]
    public ExternalKafkaConnectSpec Spec { get; init; } = new();

    public ExternalServiceStatus? Status { get; init; }

    internal override ExternalServiceSpec Common => Spec;

    internal override ExternalServiceStatus? CommonStatus => Status;

    internal override IReadOnlyList<ServiceTenant>? Tenants => Spec.Tenants;
}

public sealed record ExternalKafkaConnectSpec : ExternalServiceSpec
{
    [MaxLength(Tenant.MaxCount)]
    [Description(
        "Other namespaces whose KafkaConnectors can reference this Connect cluster, and their limits. "
            + "Their connectors run with the files and the Kafka credentials of the Connect workers."
    )]
    public IReadOnlyList<ConnectTenant>? Tenants { get; init; }
}

public sealed record ConnectTenant : ServiceTenant
{
    [MaxLength(MaxItems)]
    [Description(
        "Prefixes of the config provider references that the tenant can use. For example, `file:/secrets/shop/` "
            + "allows `${file:/secrets/shop/db.properties:password}`. If omitted, there are none."
    )]
    public IReadOnlyList<string> ReferencePrefixes { get; init; } = [];
}
