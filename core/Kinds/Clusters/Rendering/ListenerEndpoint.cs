using GitOpsKafka.Core.Kinds.Clusters.Listeners;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>
/// The bootstrap address of a listener, or the address of one broker, as the spec declares it. Immutable.
/// </summary>
/// <param name="Name">The name of the Service, and of its Ingress or route.</param>
/// <param name="Host">Null if Kubernetes assigns the host.</param>
internal sealed record ListenerEndpoint(
    ListenerView Listener,
    string Name,
    string? Host,
    Dictionary<string, string> Annotations
)
{
    public int? AdvertisedPort { get; init; }

    public int? NodePort { get; init; }

    public string? LoadBalancerIP { get; init; }

    public KubeObject? FindService(ObservedState observed) =>
        observed.Find(Listener.Identity.Key(ResourceType.Services, Name));

    public KubeObject? FindRoute(ObservedState observed) =>
        Listener.RouteType is { } type ? observed.Find(Listener.Identity.Key(type, Name)) : null;
}
