using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Listeners;

/// <summary>
/// Derives the addresses at which external clients reach one broker from what Kubernetes assigned to its Services.
/// Pure.
/// </summary>
internal static class AdvertisedAddresses
{
    /// <returns>
    /// The addresses in the format of Kafka's <c>advertised.listeners</c>. Empty if there are no external listeners,
    /// and null while an address is not known.
    /// </returns>
    public static string? Of(KafkaCluster cluster, PodView pod, ObservedState observed)
    {
        var identity = new ClusterIdentity(cluster, "");
        var addresses = identity
            .Listeners.Where(listener => listener.IsExternal)
            .Select(listener => AddressOf(listener, pod, observed))
            .ToList();
        return addresses.Contains(null) ? null : string.Join(',', addresses);
    }

    /// <returns>The entry of one listener; null while its address is not known.</returns>
    public static string? AddressOf(ListenerView listener, PodView pod, ObservedState observed)
    {
        // The internal address is not used as a temporary value, because the broker would have to restart for the final
        // one.
        var nodeAddress = HostAddresses.Find(listener.Identity.Cluster, pod.Uid, observed) is { } host
            ? host.For(listener) ?? pod.HostAddress
            : null;
        return ExternalAddress.Of(listener.Broker(pod.NodeId), nodeAddress, observed) is { } address
            ? $"{listener.Name}://{address}"
            : null;
    }
}
