using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;
using GitOpsKafka.Core.Rendering;
using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Karapace.Rendering;

/// <summary>
/// Renders the Services and the Ingress through which internal and external clients reach a schema registry or REST
/// proxy.
/// </summary>
internal static class KarapaceNetworking
{
    public const string PortName = "http";

    /// <summary>Renders the Service that routes to any ready pod.</summary>
    public static KubeObject ClientService(KarapaceIdentity identity)
    {
        var exposure = identity.Spec.Expose;
        var isLoadBalancer = exposure?.Type == HttpExposureType.LoadBalancer;
        return Rendered.Service(
            identity.Metadata(identity.Name, exposure?.Type == HttpExposureType.Ingress ? null : exposure?.Annotations),
            new V1ServiceSpec
            {
                Type = exposure?.Type switch
                {
                    HttpExposureType.NodePort => "NodePort",
                    HttpExposureType.LoadBalancer => "LoadBalancer",
                    _ => "ClusterIP",
                },
                Selector = identity.Selector,
                SessionAffinity = identity.Spec is RestProxySpec { SessionAffinity: true } ? "ClientIP" : "None",
                LoadBalancerClass = isLoadBalancer ? exposure!.Class : null,
                LoadBalancerSourceRanges =
                    isLoadBalancer && exposure!.SourceRanges is { Count: > 0 } ranges ? [.. ranges] : null,
                Ports = [Port(identity)],
            }
        );
    }

    /// <summary>
    /// Renders the headless Service. It gives each pod a DNS name even before the pod is ready, because a starting
    /// registry pod contacts the leader.
    /// </summary>
    public static KubeObject HeadlessService(KarapaceIdentity identity) =>
        Rendered.HeadlessService(
            identity.Metadata(identity.HeadlessServiceName),
            HeadlessSelector.Of(identity.Selector),
            [Port(identity)]
        );

    /// <summary>
    /// Renders the Ingress. If the pods serve TLS, the ingress controller passes it through without terminating it.
    /// </summary>
    /// <returns>An empty sequence if the spec requests no Ingress.</returns>
    public static IEnumerable<KubeObject> Ingress(KarapaceIdentity identity)
    {
        if (identity.Spec.Expose is not { Type: HttpExposureType.Ingress, Host: { } host } exposure)
            yield break;
        var metadata = identity.Metadata(identity.Name, exposure.Annotations);
        if (identity.Spec.Tls is not null)
            (metadata.Annotations ??= new Dictionary<string, string>(StringComparer.Ordinal)).TryAdd(
                IngressRenderer.PassthroughAnnotation,
                "true"
            );
        yield return IngressRenderer.Render(
            metadata,
            exposure.Class,
            host,
            hasTls: identity.Spec.Tls is not null,
            identity.Port
        );
    }

    private static V1ServicePort Port(KarapaceIdentity identity) => Rendered.ServicePort(PortName, identity.Port);
}
