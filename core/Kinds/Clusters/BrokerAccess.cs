using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Clusters;

/// <summary>Configures how clients reach one broker on a listener. Immutable.</summary>
public sealed record BrokerAccess
{
    [ListKey, Required, Range(0, 200_000), Description("ID of the broker. Must be unique in the list.")]
    public int Id { get; init; }

    [MinLength(1), MaxLength(253), Description("Host that the broker advertises, and that its Ingress or route has.")]
    public string? Host { get; init; }

    [Range(1, 65535), Description("Port that the broker advertises.")]
    public int? AdvertisedPort { get; init; }

    [Range(1, 65535), Description("Node port of the broker's Service, for a nodeport listener.")]
    public int? NodePort { get; init; }

    [MaxLength(64), Description("Address that the broker's Service requests, for a loadbalancer listener.")]
    public string? LoadBalancerIP { get; init; }

    [MaxLength(64), Description("Further annotations of the broker's Service, Ingress or route.")]
    public IReadOnlyDictionary<string, string>? Annotations { get; init; }
}
