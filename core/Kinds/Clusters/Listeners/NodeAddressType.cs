namespace GitOpsKafka.Core.Kinds.Clusters.Listeners;

/// <summary>
/// The address types of a Kubernetes node. Source: https://kubernetes.io/docs/reference/node/node-status/#addresses.
/// </summary>
public enum NodeAddressType
{
    ExternalIP,

    ExternalDNS,

    InternalIP,

    InternalDNS,

    Hostname,
}
