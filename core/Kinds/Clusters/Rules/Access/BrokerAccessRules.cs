using System.Net;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Access;

/// <summary>KC-177: the values of a listener for single brokers, and the addresses of its load balancers.</summary>
internal static class BrokerAccessRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "KC-177",
            Severity.Deny,
            "The values for single brokers match the listener type, and give each broker its own address",
            "A value for another type would be ignored, and clients would reach the wrong broker at a shared address.",
            (cluster, _) => ListenerRules.WithExternalOptions(cluster).SelectMany(entry => Check(entry, cluster))
        ),
    ];

    private static IEnumerable<Finding> Check(ListenerEntry entry, KafkaCluster cluster)
    {
        var (listener, external) = (entry.Listener, entry.Listener.External!);
        if (external.LoadBalancerIP is { } address && !IPAddress.TryParse(address, out _))
            yield return InvalidAddress(entry.Path.Field("external"), address);
        if (external.Brokers is not { Count: > 0 } brokers)
            yield break;
        var path = entry.Path.Field("external").Field("brokers");
        foreach (var (brokerPath, broker) in path.Items(brokers))
        {
            if (broker.NodePort is not null && listener.Type != ListenerType.NodePort)
                yield return Finding.Forbidden(brokerPath.Field("nodePort"), "only for type nodeport");
            if (broker.LoadBalancerIP is not null && listener.Type != ListenerType.LoadBalancer)
                yield return Finding.Forbidden(brokerPath.Field("loadBalancerIP"), "only for type loadbalancer");
            else if (broker.LoadBalancerIP is { } own && !IPAddress.TryParse(own, out _))
                yield return InvalidAddress(brokerPath, own);
        }

        var shared = cluster
            .BrokerIds()
            .GroupBy(id => AddressOf(listener, id), StringComparer.Ordinal)
            .FirstOrDefault(group => group.Key is not null && group.Count() > 1);
        if (shared is not null)
            yield return Finding.Forbidden(
                path,
                $"brokers {string.Join(" and ", shared.Take(2))} would both use {Print.Value(shared.Key!)}"
            );
    }

    /// <summary>Returns the address that identifies a broker; null if Kubernetes assigns a part of it.</summary>
    private static string? AddressOf(Listener listener, int id)
    {
        var external = listener.External!;
        var host = external.HostOf(id) ?? external.FindBroker(id)?.LoadBalancerIP;
        if (host is null || listener.IsRoutedByHost)
            return host;
        var port = external.FindBroker(id)?.AdvertisedPort ?? external.AdvertisedPort;
        return port is null && listener.Type == ListenerType.NodePort ? null : $"{host}:{port ?? listener.Port}";
    }

    private static Finding InvalidAddress(FieldPath owner, string address) =>
        Finding.Invalid(owner.Field("loadBalancerIP"), Print.Value(address), "must be an IP address");
}
