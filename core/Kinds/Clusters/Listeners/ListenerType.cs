using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Kinds.Clusters.Listeners;

/// <summary>Specifies how a listener is exposed.</summary>
public enum ListenerType
{
    /// <summary>The listener is reachable only inside the Kubernetes cluster.</summary>
    [JsonStringEnumMemberName("internal")]
    Internal,

    /// <summary>The listener is exposed on a port of every Kubernetes node.</summary>
    [JsonStringEnumMemberName("nodeport")]
    NodePort,

    /// <summary>The listener is exposed through one load balancer per broker.</summary>
    [JsonStringEnumMemberName("loadbalancer")]
    LoadBalancer,

    /// <summary>
    /// The listener is exposed through an ingress controller with TLS passthrough, which routes by host name.
    /// </summary>
    [JsonStringEnumMemberName("ingress")]
    Ingress,

    /// <summary>The listener has one Service per broker inside the Kubernetes cluster.</summary>
    [JsonStringEnumMemberName("cluster-ip")]
    ClusterIp,

    /// <summary>The listener is exposed through OpenShift's router, which routes by host name.</summary>
    [JsonStringEnumMemberName("route")]
    Route,

    /// <summary>The listener is exposed through a gateway of the Gateway API, which routes by host name.</summary>
    [JsonStringEnumMemberName("tlsroute")]
    TlsRoute,
}
