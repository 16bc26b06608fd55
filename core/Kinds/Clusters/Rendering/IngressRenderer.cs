using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Rendering;
using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>
/// Renders the Ingresses of ingress listeners: one for bootstrapping and one per broker. The ingress controller must
/// pass TLS through without terminating it. Each controller has its own annotation for that, and the one for
/// ingress-nginx is set. Source: https://kubernetes.io/docs/concepts/services-networking/ingress/.
/// </summary>
internal static class IngressRenderer
{
    public const string PassthroughAnnotation = "nginx.ingress.kubernetes.io/ssl-passthrough";

    private const string RouteTerminationAnnotation = "route.openshift.io/termination";

    public static IEnumerable<KubeObject> Render(ClusterIdentity identity) =>
        from listener in identity.Listeners
        where listener.Spec.Type is ListenerType.Ingress
        from endpoint in listener.Endpoints
        where endpoint.Host is not null // The rules require every host.
        select Ingress(endpoint);

    private static KubeObject Ingress(ListenerEndpoint endpoint)
    {
        var listener = endpoint.Listener;
        var metadata = listener.Identity.Metadata(endpoint.Name, listener.Identity.Brokers.Label);
        metadata.Annotations = endpoint.Annotations;
        metadata.Annotations.TryAdd(PassthroughAnnotation, "true");
        return Render(metadata, listener.Spec.External?.Class, endpoint.Host!, hasTls: true, listener.Spec.Port);
    }

    /// <summary>Renders an Ingress that routes all traffic for the host to the Service with the same name.</summary>
    /// <param name="port">The port of the Service.</param>
    public static KubeObject Render(V1ObjectMeta metadata, string? ingressClass, string host, bool hasTls, int port)
    {
        // OpenShift's router ignores an Ingress whose TLS entry names no Secret, and rejects a passthrough route that
        // has a path. Source: pkg/route/ingress/ingress.go of https://github.com/openshift/route-controller-manager.
        var isRoute =
            metadata.Annotations is { } annotations
            && annotations.TryGetValue(RouteTerminationAnnotation, out var termination)
            && termination == "passthrough";
        return Rendered.Object(
            ResourceType.Ingresses,
            new V1Ingress
            {
                Metadata = metadata,
                Spec = new V1IngressSpec
                {
                    IngressClassName = ingressClass,
                    Tls = hasTls && !isRoute ? [new V1IngressTLS { Hosts = [host] }] : null,
                    Rules = [Rule(host, metadata.Name, port, hasPath: !isRoute)],
                },
            }
        );
    }

    private static V1IngressRule Rule(string host, string service, int port, bool hasPath) =>
        new()
        {
            Host = host,
            Http = new V1HTTPIngressRuleValue
            {
                Paths =
                [
                    new V1HTTPIngressPath
                    {
                        Path = hasPath ? "/" : null,
                        PathType = hasPath ? "Prefix" : "ImplementationSpecific",
                        Backend = new V1IngressBackend
                        {
                            Service = new V1IngressServiceBackend
                            {
                                Name = service,
                                Port = new V1ServiceBackendPort { Number = port },
                            },
                        },
                    },
                ],
            },
        };
}
