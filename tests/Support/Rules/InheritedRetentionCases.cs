using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Topics;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

/// <summary>
/// Cases for topics that set no retention and inherit it from their cluster, or else from Kafka's default.
/// </summary>
internal static class InheritedRetentionCases
{
    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "KT-22",
            Create(TwoHoursLocal, TieredCluster(("log.retention.hours", "1"))),
            "spec.config[local.retention.ms]: Invalid value: 7200000: must not exceed retention.ms 3600000",
            Create(TwoHoursLocal, TieredCluster(("log.retention.hours", "2")))
        ),
        Denies(
            "KT-22",
            Create(TwoHoursLocal, TieredCluster(("log.retention.hours", "2"), ("log.retention.minutes", "60"))),
            "spec.config[local.retention.ms]: Invalid value: 7200000: must not exceed retention.ms 3600000",
            Create(TwoHoursLocal, TieredCluster(("log.retention.ms", "7200000"), ("log.retention.minutes", "60")))
        ),
        Warns(
            "KT-26",
            Update(Orders.Set(("retention.ms", "1296000000")), Orders),
            "about 53% of stored data becomes eligible for deletion",
            Update(Orders.Set(("retention.ms", "1209600000")), Orders)
        ),
        Warns(
            "KT-26",
            Update(External, External.Set(("retention.ms", "2592000000"))),
            "retention.ms had the unknown default of the external cluster, and all data beyond 30d becomes eligible "
                + "for deletion",
            Update(External.Set(("retention.ms", "-1")), External)
        ),
    ];

    private static KafkaTopic External =>
        Orders with
        {
            Spec = Orders.Spec with
            {
                ClusterRef = new ClusterRef { Kind = ExternalKafkaCluster.KindName, Name = "legacy" },
            },
        };

    /// <summary>A tiered topic that keeps records on the brokers for two hours, and longer in remote storage.</summary>
    private static KafkaTopic TwoHoursLocal =>
        Orders.Set(("remote.storage.enable", "true"), ("local.retention.ms", "7200000"));

    private static KafkaCluster TieredCluster(params (string Name, string Value)[] settings) =>
        Prod.Set([
            ("remote.log.storage.system.enable", "true"),
            ("remote.log.storage.manager.class.name", "com.example.Bucket"),
            .. settings,
        ]);
}
