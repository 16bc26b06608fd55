using System.Net;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Rules.General;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Access;

/// <summary>
/// KC-046, KC-133, KC-134 and KC-136: errors for which the API server would reject a Service after part of the cluster
/// has already been created.
/// </summary>
internal static class ExternalServiceRules
{
    // The default range of an API server without --service-node-port-range.
    private const int MinNodePort = 30_000;
    private const int MaxNodePort = 32_767;

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "KC-046",
            Severity.Warn,
            "Node ports are in the default range, 30000 to 32767",
            "Unless the API server is configured with another range, "
                + "it rejects the Service and the cluster is only partly created.",
            CheckNodePortRange
        ),
        Rule.State<KafkaCluster>(
            "KC-133",
            Severity.Deny,
            "Load balancer source ranges are valid CIDR blocks",
            "The API server would reject the Service, and the cluster would be only partly created.",
            CheckSourceRanges
        ),
        Rule.Transition<KafkaCluster>(
            "KC-134",
            Severity.Deny,
            "The load balancer class is immutable",
            "Kubernetes cannot move a load balancer from one controller to another.",
            CheckClassUnchanged
        ),
        Rule.State<KafkaCluster>(
            "KC-136",
            Severity.Deny,
            "Every broker gets a valid node port, and no port is used twice",
            "The API server would reject the Service, and the cluster would be only partly created.",
            CheckNodePortConflicts
        ),
    ];

    private static IEnumerable<Finding> CheckNodePortRange(KafkaCluster cluster, RuleInput input) =>
        from entry in ListenerRules.WithExternalOptions(cluster)
        from ports in FixedNodePorts(entry.Listener.External, PortCount(cluster))
        where ports.First < MinNodePort || ports.First > ports.Highest
        select Finding.Invalid(
            entry.Path.Field("external").Field(ports.Field),
            $"{ports.First}",
            $"must be between {MinNodePort} and {ports.Highest}, unless the API server has a different "
                + "--service-node-port-range"
        );

    private static (string Field, int? First, int Highest)[] FixedNodePorts(ExternalAccess? external, int brokers) =>
        [
            ("nodePort", external?.NodePort, MaxNodePort),
            ("brokerNodePort", external?.BrokerNodePort, MaxNodePort + 1 - brokers),
        ];

    private static IEnumerable<Finding> CheckSourceRanges(KafkaCluster cluster, RuleInput input) =>
        ListenerRules
            .WithExternalOptions(cluster)
            .SelectMany(entry =>
                ServiceCheck.CheckSourceRanges(
                    entry.Listener.External?.SourceRanges,
                    entry.Path.Field("external").Field("sourceRanges")
                )
            );

    private static IEnumerable<Finding> CheckNodePortConflicts(KafkaCluster cluster, RuleInput input)
    {
        var seen = new HashSet<int>();
        var brokers = PortCount(cluster);
        foreach (var entry in ListenerRules.WithExternalOptions(cluster))
        {
            var (external, path) = (entry.Listener.External!, entry.Path.Field("external"));
            if (external.NodePort is { } port && !seen.Add(port))
                yield return Finding.Duplicate(path.Field("nodePort"), Print.Value(port));
            foreach (var (index, broker) in (external.Brokers ?? []).Index())
            {
                if (broker?.NodePort is { } own && !seen.Add(own))
                    yield return Finding.Duplicate(
                        path.Field("brokers").Index(index).Field("nodePort"),
                        Print.Value(own)
                    );
            }

            if (external.BrokerNodePort is not { } first)
                continue;
            if (first < 1 || first > IPEndPoint.MaxPort + 1 - brokers)
                yield return Finding.Invalid(
                    path.Field("brokerNodePort"),
                    first,
                    $"must be between 1 and {IPEndPoint.MaxPort + 1 - brokers} to leave consecutive ports for "
                        + $"{Print.Count(brokers, "broker")}"
                );
            else if (
                cluster
                    .BrokerIds()
                    .Where(id => external.FindBroker(id)?.NodePort is null)
                    .Select(id => first + id)
                    .Where(candidate => !seen.Add(candidate))
                    .ToList()
                is [var duplicate, ..]
            )
                yield return Finding.Duplicate(path.Field("brokerNodePort"), Print.Value(duplicate));
        }
    }

    /// <summary>Returns the length of the range of ports. The ID of a broker is its offset in that range.</summary>
    private static int PortCount(KafkaCluster cluster) => cluster.BrokerIds().Max + 1;

    private static IEnumerable<Finding> CheckClassUnchanged(KafkaCluster old, KafkaCluster cluster, RuleInput input) =>
        from pair in ListenerRules.PairByName(old, cluster)
        where pair is (Old: { Type: ListenerType.LoadBalancer }, New: { Listener.Type: ListenerType.LoadBalancer })
        where pair.Old.External?.Class != pair.New.Listener.External?.Class
        select Finding.Forbidden(
            pair.New.Path.Field("external").Field("class"),
            "is immutable; add a listener with another name and remove this one after the clients have moved"
        );
}
