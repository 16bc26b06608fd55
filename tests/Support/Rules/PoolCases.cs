using GitOpsKafka.Core.Kinds.Clusters;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class PoolCases
{
    private const string Remedy = "to replace a pool, change both its name and its firstId";

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "KC-166",
            Create(Dev.Pool("fast", 100).Brokers(0)),
            "spec.brokers.replicas: Invalid value: 0: needs spec.controllers, because the first combined nodes are the voters",
            Create(Dev.Pool("fast", 100))
        ),
        Denies(
            "KC-167",
            Create(Prod.Brokers(3).Pool("fast", 2)),
            "spec.brokerPools[0].firstId: Invalid value: 2: must be above 2, the last ID of spec.brokers",
            Create(Prod.Brokers(0).Pool("fast", 2))
        ),
        Denies(
            "KC-167",
            Create(Prod.Pool("fast", 998)),
            "spec.brokerPools[0].firstId: Invalid value: 998: "
                + "the pool would use IDs from 1000 to 1999, which are reserved for controllers",
            Create(Prod.Pool("fast", 997))
        ),
        Denies(
            "KC-168",
            Update(Prod.Pool("slow", 100), Prod.Pool("fast", 100)),
            $"spec.brokerPools[0].firstId: Forbidden: belongs to pool \"slow\"; {Remedy}",
            Update(Prod.Pool("slow", 100), Prod.Pool("fast", 200))
        ),
        Denies(
            "KC-168",
            Update(Prod.Pool("fast", 100), Prod.Pool("fast", 200)),
            $"spec.brokerPools[0].firstId: Forbidden: cannot change from 100; {Remedy}",
            Update(Prod.Pool("fast", 100), Prod)
        ),
        Denies(
            "KC-171",
            Delete(Prod with { Spec = Prod.Spec with { RetiredBrokers = [1] } }) with
            {
                OrphansDependents = true,
            },
            "spec.retiredBrokers: Forbidden: the later brokers cannot run without the KafkaCluster; "
                + "empty this list before you orphan them",
            Delete(Prod with { Spec = Prod.Spec with { RetiredBrokers = [1] } })
        ),
    ];

    private static KafkaCluster Pool(this KafkaCluster cluster, string name, int firstId)
    {
        var pool = new BrokerPoolSpec
        {
            Name = name,
            FirstId = firstId,
            Storage = cluster.Spec.Brokers.Storage,
            Resources = cluster.Spec.Brokers.Resources,
            Jvm = cluster.Spec.Brokers.Jvm,
        };
        return cluster with { Spec = cluster.Spec with { BrokerPools = [pool] } };
    }
}
