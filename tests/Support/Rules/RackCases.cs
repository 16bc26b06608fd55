using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class RackCases
{
    private const string Zone = "topology.kubernetes.io/zone";

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "KC-060",
            Create(WithTopologyKey("my zone")),
            "spec.rack.topologyKey: Invalid value: \"my zone\": must be a label key such as app or example.com/app",
            Create(WithTopologyKey(Zone))
        ),
        Warns(
            "KC-061",
            Create(WithBrokerRacks("a", "b", "a")),
            "2 racks for default.replication.factor 3: replicas of a partition share a rack",
            Create(WithBrokerRacks("a", "b", "c"))
        ),
        Warns(
            "KC-061",
            Create(WithBrokerRacks("a", "a", "a")),
            "1 rack for default.replication.factor 3: replicas of a partition share a rack",
            Create(WithBrokerRacks("a", "a", null))
        ),
        Denies(
            "KC-062",
            Create(WithNodeAffinity(Term(Zone, "DoesNotExist"))),
            "spec.brokers.template.affinity.nodeAffinity: Forbidden: "
                + $"selects only nodes without the rack label {Zone}; remove the DoesNotExist expression",
            Create(WithNodeAffinity(Term(Zone, "DoesNotExist"), Term("disk", "Exists")))
        ),
        Denies(
            "KC-062",
            Create(WithNodeAffinity(Term(Zone, "DoesNotExist"), Term(Zone, "DoesNotExist"))),
            "spec.brokers.template.affinity.nodeAffinity: Forbidden: "
                + $"selects only nodes without the rack label {Zone}; remove the DoesNotExist expression",
            Create(WithNodeAffinity(Term(Zone, "Exists")))
        ),
        Denies(
            "KC-063",
            Update(WithBrokerRacks("a", "b", null), WithTopologyKey("example.com/row")),
            "spec.rack.topologyKey: Forbidden: the racks would change, but existing replicas would not move; "
                + "allow the change in spec.exceptions, then redistribute the replicas with gitopskafka "
                + "rebalance apply",
            Update(WithBrokerRacks(null, null, null), WithTopologyKey("example.com/row"))
        ),
    ];

    private static KafkaCluster WithTopologyKey(string key) =>
        Prod with
        {
            Spec = Prod.Spec with { Rack = new RackAwareness { TopologyKey = key } },
        };

    private static KafkaCluster WithBrokerRacks(params string?[] racks) =>
        WithTopologyKey(Zone) with
        {
            Status = new KafkaClusterStatus
            {
                Nodes =
                [
                    .. racks.Select(
                        (rack, id) =>
                            new NodeStatus
                            {
                                Pod = $"prod-brokers-{id}",
                                Id = id,
                                Role = "broker",
                                State = "Ready",
                                Rack = rack,
                            }
                    ),
                ],
            },
        };

    private static KafkaCluster WithNodeAffinity(params string[] terms) =>
        WithTopologyKey(Zone)
            .Brokers(
                Prod.Spec.Brokers with
                {
                    Template = new PodTemplate
                    {
                        Affinity = FreeFormObject.Parse(
                            $$$$"""{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[{{{{string.Join(',', terms)}}}}]}}}"""
                        ),
                    },
                }
            );

    private static string Term(string key, string comparison) =>
        $$"""{"matchExpressions":[{"key":"{{key}}","operator":"{{comparison}}"}]}""";
}
