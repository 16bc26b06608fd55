using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Platform.Kinds.Clusters;

/// <summary>
/// Configures authorization with ACLs. Immutable. Source: https://kafka.apache.org/documentation/#security_authz.
/// </summary>
public sealed record Authorization
{
    [DefaultValue(AuthorizationType.Simple)]
    [Description("Authorizer type. The only value is simple, which uses Kafka's built-in ACLs.")]
    public AuthorizationType Type { get; init; }

    [MaxLength(64), Description("Principals that are allowed all operations, without the \"User:\" prefix.")]
    public IReadOnlyList<string> SuperUsers { get; init; } = [];
}
