using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Nodes;

/// <summary>A scheduled broker pod that does not have its rack or address annotations yet. Immutable.</summary>
/// <param name="NodeName">The Kubernetes node that the pod runs on.</param>
/// <param name="TopologyKey">
/// The node label that contains the rack; null if the rack is already set or not needed.
/// </param>
/// <param name="Advertised">
/// The advertised addresses to set; null if they are already set, not needed or not known yet.
/// </param>
public sealed record MissingPodAnnotations(KubeObject Pod, string NodeName, string? TopologyKey, string? Advertised)
{
    /// <summary>Returns the pods of the cluster for which an annotation can be set now.</summary>
    public static IEnumerable<MissingPodAnnotations> Of(KafkaCluster cluster, ObservedState observed)
    {
        var brokers = new ClusterIdentity(cluster, "").Brokers;
        var pods = PodView.OfBrokers(cluster, observed).ToList();
        var hasNodePorts = HostAddresses.AreNeededBy(cluster);
        // The certificate of each broker contains the addresses of all brokers, so no address is advertised until all
        // are known.
        var areAllAddressesKnown = pods.All(pod =>
            pod.NodeName is null
            || (
                pod.HostAddress is not null
                && (!hasNodePorts || HostAddresses.Find(cluster, pod.Uid, observed) is not null || pod.IsTerminating)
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
                    : null
            )
            where missing.TopologyKey is not null || missing.Advertised is not null
            select missing;
    }
}
