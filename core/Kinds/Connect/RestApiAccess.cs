using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;

namespace GitOpsKafka.Core.Kinds.Connect;

/// <summary>Determines who may call the REST API of Connect workers, which has no authentication. Immutable.</summary>
public sealed record RestApiAccess
{
    [Required]
    [Description(
        "With networkPolicy, only the workers, GitOpsKafka and the networkPolicyPeers can connect, provided that the "
            + "network plugin enforces NetworkPolicies. With none, every pod can."
    )]
    public RestApiProtection Protection { get; init; }

    [MaxLength(64), Description("Further sources that are allowed to connect, as in a NetworkPolicy.")]
    public IReadOnlyList<NetworkPolicyPeer> NetworkPolicyPeers { get; init; } = [];
}
