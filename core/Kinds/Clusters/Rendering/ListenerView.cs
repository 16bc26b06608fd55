using GitOpsKafka.Core.Kinds.Clusters.Listeners;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>A listener with its names in Kafka and Kubernetes. Immutable.</summary>
internal sealed record ListenerView(ClusterIdentity Identity, Listener Spec)
{
    /// <summary>The name in the Kafka configuration, such as <c>EXTERNAL</c>.</summary>
    public string Name => Spec.Name.ToUpperInvariant();

    public bool IsExternal => Spec.Type is not ListenerType.Internal;

    /// <summary>The user-provided certificate, or null if the listener serves the node certificates.</summary>
    public CertificateAndKey? OwnCertificate => Spec.External?.CertificateAndKey;

    /// <summary>The settings of the token validator, or null if the listener does not use OAuth.</summary>
    public ListenerOAuth? OAuth =>
        Spec.Authentication is { Type: ListenerAuthenticationType.OAuth, Oauth: var settings } ? settings : null;

    /// <summary>Whether the NetworkPolicy restricts the listener to specific clients.</summary>
    public bool HasNetworkPolicyPeers => Spec.NetworkPolicyPeers is { Count: > 0 };

    /// <summary>
    /// The security protocol. Source:
    /// https://kafka.apache.org/documentation/#brokerconfigs_listener.security.protocol.map.
    /// </summary>
    public string Protocol =>
        (
            Spec.Tls,
            Spec.Authentication?.Type is ListenerAuthenticationType.ScramSha512 or ListenerAuthenticationType.OAuth
                || CustomAuthentication.UsesSasl(Spec)
        ) switch
        {
            (true, true) => "SASL_SSL",
            (true, false) => "SSL",
            (false, true) => "SASL_PLAINTEXT",
            (false, false) => "PLAINTEXT",
        };

    /// <summary>
    /// The name of the bootstrap Service, and of the bootstrap Ingress for an ingress listener. Internal listeners
    /// share one Service instead.
    /// </summary>
    public string BootstrapName => $"{Identity.Name}-{Spec.Name}-bootstrap";

    /// <summary>Returns the name of the Service that routes to one broker.</summary>
    public string BrokerName(int broker) => $"{Identity.Name}-{Spec.Name}-{broker}";

    /// <summary>The type of the listener's routes; null if it has none.</summary>
    public ResourceType? RouteType =>
        Spec.Type switch
        {
            ListenerType.Route => ResourceType.Routes,
            ListenerType.TlsRoute => ResourceType.TlsRoutes,
            _ => null,
        };

    public ListenerEndpoint Bootstrap =>
        new(this, BootstrapName, Spec.External?.BootstrapHost, BootstrapAnnotations())
        {
            AdvertisedPort = Spec.External?.AdvertisedPort,
            NodePort = Spec.External?.NodePort,
            LoadBalancerIP = Spec.External?.LoadBalancerIP,
        };

    /// <summary>The bootstrap endpoint, and then that of each broker.</summary>
    public IEnumerable<ListenerEndpoint> Endpoints =>
        Identity.BrokerRoles.SelectMany(role => role.NodeIds).Select(Broker).Prepend(Bootstrap);

    public ListenerEndpoint Broker(int id)
    {
        var own = Spec.External?.FindBroker(id);
        return new ListenerEndpoint(this, BrokerName(id), Spec.External?.HostOf(id), BrokerAnnotations(id))
        {
            AdvertisedPort = own?.AdvertisedPort ?? Spec.External?.AdvertisedPort,
            NodePort = own?.NodePort ?? (Spec.External?.BrokerNodePort + id),
            LoadBalancerIP = own?.LoadBalancerIP,
        };
    }

    /// <summary>
    /// Returns the annotations of the bootstrap Service or Ingress. Annotations with a broker ID do not apply to it.
    /// </summary>
    private Dictionary<string, string> BootstrapAnnotations()
    {
        var annotations = new Dictionary<string, string>(StringComparer.Ordinal);
        if (Spec.External is not { } external)
            return annotations;
        foreach (var (key, value) in external.Annotations)
        {
            if (!value.Contains(ExternalAccess.IdPlaceholder, StringComparison.Ordinal))
                annotations[key] = value;
        }

        foreach (var (key, value) in external.BootstrapAnnotations)
            annotations[key] = value;
        return annotations;
    }

    /// <summary>Returns the annotations of one broker's Service or Ingress, with the broker ID filled in.</summary>
    private Dictionary<string, string> BrokerAnnotations(int broker)
    {
        var id = broker.ToString(CultureInfo.InvariantCulture);
        var annotations = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (key, value) in Spec.External?.Annotations ?? new Dictionary<string, string>())
            annotations[key] = value.Replace(ExternalAccess.IdPlaceholder, id, StringComparison.Ordinal);
        foreach (var (key, value) in Spec.External?.FindBroker(broker)?.Annotations ?? new Dictionary<string, string>())
            annotations[key] = value;
        return annotations;
    }
}
