using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Listeners;

/// <summary>A scheduled broker pod that waits for its load balancers to get an address. Immutable.</summary>
/// <param name="Services">The names of the load balancer Services, separated by commas.</param>
public sealed record PendingAddresses(KubeObject Pod, string Services)
{
    public static IEnumerable<PendingAddresses> Of(KafkaCluster cluster, ObservedState observed)
    {
        var identity = new ClusterIdentity(cluster, "");
        return from pod in PodView.OfBrokers(cluster, observed)
            where pod is { NodeName: not null, IsTerminating: false, Advertised: null }
            let services = string.Join(
                ", ",
                identity
                    .Listeners.Where(listener => IsPending(listener, pod.NodeId, observed))
                    .Select(listener => listener.BrokerName(pod.NodeId))
            )
            where services.Length > 0
            select new PendingAddresses(observed.Find(identity.Key(ResourceType.Pods, pod.Name))!, services);
    }

    /// <summary>
    /// Returns whether a load balancer lacks an address. If the manifest sets the host, no address is needed.
    /// </summary>
    private static bool IsPending(ListenerView listener, int id, ObservedState observed) =>
        listener.Spec.Type is ListenerType.LoadBalancer
        && ExternalAddress.HostOf(listener.Broker(id), nodeAddress: null, observed) is null;
}
