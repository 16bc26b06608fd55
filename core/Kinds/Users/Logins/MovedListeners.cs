using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Users.Logins;

/// <summary>
/// Predicts each <see cref="SecretEndpoint"/> of a user from its cluster, because a plan reads no Secrets. Pure.
/// </summary>
internal static class MovedListeners
{
    /// <summary>Returns the user with the endpoints that it has after the spec of its cluster has changed.</summary>
    public static KubeObject AddTo(KubeObject live, ObservedState before, ObservedState after)
    {
        if (LiveRelatedResources.Read(live) is not KafkaUser { Status: { } status } user)
            return live;
        var previous = ListenersOf(user, before).Select(listener => EndpointOf(listener, before));
        var endpoints = ListenersOf(user, after)
            .Select(listener => EndpointOf(listener, after))
            .Except(previous)
            .UnionBy(status.Endpoints ?? [], endpoint => endpoint.Listener);
        var json = live.ToNode();
        json["status"]!["endpoints"] = JsonSerializer.SerializeToNode(endpoints, ResourceJson.Options);
        return KubeObject.Of(live.Key.Type, json);
    }

    /// <summary>Returns the listeners that the Secret of the user has.</summary>
    private static IEnumerable<ListenerView> ListenersOf(KafkaUser user, ObservedState observed) =>
        new LiveRelatedResources(observed).Find(user.ClusterKey) is KafkaCluster cluster
            ? new ClusterIdentity(cluster, "").Listeners.Where(listener =>
                listener.Spec.Authentication is { } accepted && accepted.Type == user.Spec.Authentication?.Type
            )
            : [];

    private static SecretEndpoint EndpointOf(ListenerView listener, ObservedState observed) =>
        new()
        {
            Listener = listener.Spec.Name,
            BootstrapServers = listener.IsExternal
                ? ExternalAddressOf(listener, observed)
                : $"{listener.Identity.BootstrapHost}:{listener.Spec.Port}",
            SecurityProtocol = listener.Protocol,
        };

    /// <summary>The type of the listener stands for a host that Kubernetes assigns and that is unknown here.</summary>
    private static string? ExternalAddressOf(ListenerView listener, ObservedState observed)
    {
        var declared = listener.Bootstrap;
        var nodePort = listener.Spec.Type == ListenerType.NodePort ? declared.NodePort : null;
        var host = declared.Host ?? declared.LoadBalancerIP ?? ExternalAddress.HostOf(declared, null, observed);
        var endpoint = declared with
        {
            Host = host ?? $"{listener.Spec.Type}",
            AdvertisedPort = declared.AdvertisedPort ?? nodePort,
        };
        return ExternalAddress.Of(endpoint, null, observed);
    }
}
