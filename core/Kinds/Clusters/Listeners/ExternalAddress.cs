using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Listeners;

/// <summary>Determines the address of one endpoint of a listener. Pure.</summary>
internal static class ExternalAddress
{
    /// <summary>The port on which ingress controllers, routers and gateways usually listen.</summary>
    private const int HttpsPort = 443;

    /// <param name="nodeAddress">The address of a Kubernetes node, which is used for node ports.</param>
    /// <returns><c>host:port</c>, or null while the address is not known.</returns>
    public static string? Of(ListenerEndpoint endpoint, string? nodeAddress, ObservedState observed) =>
        (HostOf(endpoint, nodeAddress, observed), endpoint.AdvertisedPort ?? PortOf(endpoint, observed))
            is ({ } host, { } port)
            ? $"{(host.Contains(':', StringComparison.Ordinal) ? $"[{host}]" : host)}:{port}"
            : null;

    /// <summary>Returns the host in the manifest, or else the one that Kubernetes has assigned.</summary>
    public static string? HostOf(ListenerEndpoint endpoint, string? nodeAddress, ObservedState observed) =>
        endpoint.Host
        ?? endpoint.Listener.Spec.Type switch
        {
            ListenerType.NodePort => nodeAddress,
            ListenerType.LoadBalancer => endpoint.FindService(observed)?.Status.LoadBalancerAddresses.FirstOrDefault(),
            ListenerType.ClusterIp => $"{endpoint.Name}.{endpoint.Listener.Identity.Namespace}.svc",
            ListenerType.Route => RouteStatus.HostOf(endpoint.FindRoute(observed)),
            _ => null,
        };

    private static int? PortOf(ListenerEndpoint endpoint, ObservedState observed) =>
        endpoint.Listener.Spec switch
        {
            { Type: ListenerType.NodePort } => endpoint.FindService(observed)?.At("spec", "ports") is { } ports
            && ports[0].TryGetProperty("nodePort", out var port)
                ? port.GetInt32()
                : null,
            { IsRoutedByHost: true } => HttpsPort,
            var listener => listener.Port,
        };
}
