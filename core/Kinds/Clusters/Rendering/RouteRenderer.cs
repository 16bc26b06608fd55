using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>
/// Renders the OpenShift Routes and Gateway API TLSRoutes of listeners: one for bootstrapping and one per broker. They
/// spell out the defaults of the API server, which would otherwise differ in an atomic list.
/// </summary>
internal static class RouteRenderer
{
    public static IEnumerable<KubeObject> Render(ClusterIdentity identity) =>
        from listener in identity.Listeners
        where listener.RouteType is not null
        from endpoint in listener.Endpoints
        // A TLSRoute without a host would receive all connections. The rules require every host.
        where endpoint.Host is not null || listener.Spec.Type == ListenerType.Route
        select Render(endpoint, listener.RouteType!);

    private static KubeObject Render(ListenerEndpoint endpoint, ResourceType type)
    {
        var identity = endpoint.Listener.Identity;
        var metadata = identity.Metadata(endpoint.Name, identity.Brokers.Label);
        metadata.Annotations = endpoint.Annotations.Count > 0 ? endpoint.Annotations : null;
        var spec = type == ResourceType.Routes ? RouteSpec(endpoint) : TlsRouteSpec(endpoint);
        return Rendered.Object(
            type,
            new
            {
                type.ApiVersion,
                type.Kind,
                Metadata = metadata,
                Spec = spec,
            }
        );
    }

    /// <summary>Source: https://docs.okd.io/latest/rest_api/network_apis/route-route-openshift-io-v1.html.</summary>
    private static object RouteSpec(ListenerEndpoint endpoint) =>
        new
        {
            endpoint.Host,
            To = new
            {
                Kind = "Service",
                endpoint.Name,
                Weight = 100,
            },
            Port = new { TargetPort = endpoint.Listener.Spec.Port },
            Tls = new { Termination = "passthrough" },
            WildcardPolicy = "None",
        };

    /// <summary>Source: https://gateway-api.sigs.k8s.io/reference/spec/#tlsroute.</summary>
    private static object TlsRouteSpec(ListenerEndpoint endpoint)
    {
        var listener = endpoint.Listener.Spec;
        var backend = new
        {
            Group = "",
            Kind = "Service",
            endpoint.Name,
            listener.Port,
            Weight = 1,
        };
        return new
        {
            ParentRefs = (listener.External?.ParentRefs ?? []).Select(parent => new
            {
                ResourceType.TlsRoutes.Group,
                Kind = "Gateway",
                parent.Namespace,
                parent.Name,
                parent.SectionName,
            }),
            Hostnames = new[] { endpoint.Host },
            Rules = new[] { new { BackendRefs = new[] { backend } } },
        };
    }
}
