using GitOpsKafka.Platform.Kinds.Clusters.Rendering;
using GitOpsKafka.Platform.Objects;

namespace GitOpsKafka.Platform.Kinds.Clusters;

/// <summary>
/// Formats and reads the addresses of a pod's Kubernetes node, as <see cref="NodeRuntimeAnnotations.HostAddresses"/>
/// stores them. Pure.
/// </summary>
public static class HostAddresses
{
    /// <param name="node">The Kubernetes node; null if it no longer exists.</param>
    /// <returns>
    /// Text such as <c>InternalIP=10.0.0.4,ExternalIP=203.0.113.7</c>; empty if the node has no addresses.
    /// </returns>
    public static string Of(KubeObject? node) =>
        string.Join(
            ',',
            (node?.Status.Field("addresses")).Items().Select(entry => $"{entry.Text("type")}={entry.Text("address")}")
        );

    /// <summary>Returns the address at which clients of the listener reach the node.</summary>
    /// <param name="annotation">The value of the annotation; null while the pod does not have it.</param>
    /// <param name="internalAddress">
    /// The cluster-internal address, which is used if the node has no address of the requested type.
    /// </param>
    internal static string? Choose(ListenerView listener, string? annotation, string? internalAddress)
    {
        var prefix = $"{listener.Spec.External?.AddressType ?? NodeAddressType.ExternalIP}=";
        return
            annotation?.Split(',').FirstOrDefault(address => address.StartsWith(prefix, StringComparison.Ordinal))
                is { } found
            ? found[prefix.Length..]
            : internalAddress;
    }
}
