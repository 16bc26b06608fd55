using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Clusters;

/// <summary>
/// Configures authorization with ACLs. Immutable. Source: https://kafka.apache.org/documentation/#security_authz.
/// </summary>
public sealed record Authorization
{
    [DefaultValue(AuthorizationType.Simple)]
    [Description(
        "The type simple uses Kafka's built-in ACLs, custom uses the plugin in className, and none allows all "
            + "clients all operations."
    )]
    public AuthorizationType Type { get; init; }

    [
        MinLength(1),
        MaxLength(512),
        Description("Java class of a custom authorizer. It must allow everything to the principals in super.users.")
    ]
    public string? ClassName { get; init; }

    [MinLength(1), MaxLength(512)]
    [Description(
        "Java class of a KafkaPrincipalBuilder that the authorizer needs. It must apply ssl.principal.mapping.rules, "
            + "which name the nodes and GitOpsKafka. Immutable."
    )]
    public string? PrincipalBuilderClass { get; init; }

    [Description(
        "If true, a running KRaft cluster that gets the simple authorizer allows every client everything until you "
            + "approve the enforcement or remove this field. It never opens a new cluster or one that enforces ACLs."
    )]
    public bool? PermissiveUntilApproved { get; init; }

    [MaxLength(64), Description("Principals that are allowed all operations, without the \"User:\" prefix.")]
    public IReadOnlyList<string> SuperUsers { get; init; } = [];
}
