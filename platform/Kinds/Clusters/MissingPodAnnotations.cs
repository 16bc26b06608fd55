using GitOpsKafka.Platform.Kinds.Clusters.Rendering;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Platform.Kinds.Clusters;

/// <summary>A scheduled broker pod that does not have its rack or address annotations yet. Immutable.</summary>
/// <param name="NodeName">The Kubernetes node that the pod runs on.</param>
/// <param name="TopologyKey">
/// The node label that contains the rack; null if the rack is already set or not needed.
/// </param>
/// <param name="Advertised">
/// The advertised addresses to set; null if they are already set, not needed or not known yet.
/// </param>
/// <param name="NeedsAddresses">
/// Whether the advertised addresses depend on the node's addresses, and those are not recorded yet.
/// </param>
public sealed record MissingPodAnnotations(
    KubeObject Pod,
    string NodeName,
    string? TopologyKey,
    string? Advertised,
    bool NeedsAddresses
)
{
    /// <summary>Returns the pods of the cluster for which an annotation can be set now.</summary>
    public static IEnumerable<MissingPodAnnotations> Of(KafkaCluster cluster, ObservedState observed)
    {
        var brokers = new ClusterIdentity(cluster, "").Brokers;
        var pods = PodView.OfBrokers(cluster, observed).ToList();
        var hasNodePorts = brokers.ClientListeners.Any(listener => listener.Spec.Type is ListenerType.NodePort);
        // The certificate of each broker contains the addresses of all brokers, so no address is advertised until all
        // are known.
        var areAllAddressesKnown = pods.All(pod =>
            pod.NodeName is null
            || (
                pod.HostAddress is not null
                && (!hasNodePorts || pod.AnnotatedHostAddresses is not null || pod.IsTerminating)
            )
        );
        return from pod in pods
            where pod is { NodeName: not null, IsTerminating: false }
            let missing = new MissingPodAnnotations(
                observed.Find(brokers.Identity.Key(ResourceType.Pods, pod.Name))!,
                pod.NodeName!,
                pod is { Rack: null, UsesRack: true } ? cluster.Spec.Rack?.TopologyKey : null,
                areAllAddressesKnown
                && pod.Advertised is null
                && AdvertisedAddresses.Of(cluster, pod, observed) is { Length: > 0 } addresses
                    ? addresses
                    : null,
                hasNodePorts && pod is { HostAddress: not null, AnnotatedHostAddresses: null }
            )
            where missing.TopologyKey is not null || missing.Advertised is not null || missing.NeedsAddresses
            select missing;
    }
}
