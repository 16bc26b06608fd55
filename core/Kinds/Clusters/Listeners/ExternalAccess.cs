using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Clusters.Listeners;

/// <summary>Configures how clients outside the Kubernetes cluster reach a listener. Immutable.</summary>
public sealed record ExternalAccess
{
    /// <summary>The placeholder for the broker ID in <see cref="BrokerHost"/> and <see cref="Annotations"/>.</summary>
    public const string IdPlaceholder = "{id}";

    [MaxLength(253)]
    [Description(
        "Bootstrap host name, reported in the status and added to the brokers' certificates. "
            + "Required for ingress and tlsroute. Defaults to the address that Kubernetes assigns."
    )]
    public string? BootstrapHost { get; init; }

    [MaxLength(253)]
    [Description(
        "Host name of each broker, where {id} is the broker ID, such as broker-{id}.kafka.example.com. "
            + "Required for ingress and tlsroute. Defaults to the address that Kubernetes assigns."
    )]
    public string? BrokerHost { get; init; }

    [Range(1, 65535)]
    [Description(
        "Port that is advertised to clients. "
            + "Defaults to 443 for ingress, route and tlsroute, and otherwise to the port that Kubernetes assigns."
    )]
    public int? AdvertisedPort { get; init; }

    [Range(1, 65535)]
    [Description("Node port of the bootstrap Service of a nodeport listener. If omitted, Kubernetes assigns a port.")]
    public int? NodePort { get; init; }

    [Range(1, 65535)]
    [Description(
        "Node port of broker 0 of a nodeport listener. Each broker uses this port plus its ID. If omitted, "
            + "Kubernetes assigns the ports. A new value restarts the brokers. If you remove it, the Services keep "
            + "their ports."
    )]
    public int? BrokerNodePort { get; init; }

    [Description(
        "Type of Kubernetes node address that a nodeport listener advertises: ExternalIP, ExternalDNS, "
            + "InternalIP, InternalDNS or Hostname. Defaults to ExternalIP. "
            + "If a node has no address of this type, its internal address is used."
    )]
    public NodeAddressType? AddressType { get; init; }

    [MaxLength(253), Description("Load balancer class or ingress class. The load balancer class is immutable.")]
    public string? Class { get; init; }

    [MaxLength(64), Description("CIDR ranges from which the load balancers accept connections, such as 10.0.0.0/8.")]
    public IReadOnlyList<string> SourceRanges { get; init; } = [];

    [MaxLength(64)]
    [Description(
        "Annotations of the Services, Ingresses or routes. In a value, {id} is replaced with the broker ID; "
            + "the bootstrap object does not get such an annotation."
    )]
    public IReadOnlyDictionary<string, string> Annotations { get; init; } = new Dictionary<string, string>();

    [MaxLength(64)]
    [Description(
        "Annotations of the bootstrap Service, Ingress or route only. "
            + "They override entries in the annotations field."
    )]
    public IReadOnlyDictionary<string, string> BootstrapAnnotations { get; init; } = new Dictionary<string, string>();

    [Description(
        "Server certificate to use instead of those issued by the cluster CA, such as a certificate from a "
            + "public CA. Requires tls. The worker creates or restarts no broker for the listener until the Secret "
            + "exists. If the Secret is deleted later, the brokers keep their certificate, and CertificatesHealthy "
            + "becomes False."
    )]
    public CertificateAndKey? CertificateAndKey { get; init; }

    [MaxLength(64), Description("Address that the bootstrap Service of a loadbalancer listener requests.")]
    public string? LoadBalancerIP { get; init; }

    [MaxLength(32)]
    [Description(
        "The gateways that serve the routes of a tlsroute listener. The worker uses the newest of the TLSRoute "
            + "versions v1, v1alpha3 and v1alpha2 that Kubernetes serves, and waits if it serves none."
    )]
    public IReadOnlyList<GatewayRef>? ParentRefs { get; init; }

    [MaxLength(1000)]
    [Description(
        "Values for single brokers, which take precedence over the other fields. An entry can precede its "
            + "broker. Remove it only after the broker is gone, because clients use the address during the drain."
    )]
    public IReadOnlyList<BrokerAccess>? Brokers { get; init; }

    internal BrokerAccess? FindBroker(int id) => Brokers?.FirstOrDefault(broker => broker?.Id == id);

    /// <summary>Returns the host of a broker, or null if Kubernetes assigns it.</summary>
    internal string? HostOf(int id) =>
        FindBroker(id)?.Host
        ?? BrokerHost?.Replace(IdPlaceholder, id.ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal);
}
