using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules;

/// <summary>
/// KC-011 to KC-016: the replication settings, compared with each other and with the number of brokers.
/// </summary>
internal static class ReplicationRules
{
    private const string Factor = BrokerDefaults.FactorName;
    private const string MinIsr = BrokerDefaults.MinIsrName;
    private const string TransactionFactor = "transaction.state.log.replication.factor";
    private const string TransactionMinIsr = "transaction.state.log.min.isr";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "KC-011",
            Severity.Deny,
            "default.replication.factor does not exceed the broker count",
            "Kafka could not create topics that use the default.",
            (cluster, _) => CheckAtMostBrokerCount(cluster, Factor)
        ),
        Rule.State<KafkaCluster>(
            "KC-012",
            Severity.Deny,
            "Replication factors of internal topics do not exceed the broker count",
            "Kafka could not create the internal topics, so consumer groups and transactions would fail.",
            (cluster, _) => BrokerDefaults.InternalFactors.SelectMany(name => CheckAtMostBrokerCount(cluster, name))
        ),
        Rule.State<KafkaCluster>(
            "KC-013",
            Severity.Deny,
            "min.insync.replicas does not exceed the replication factor or the broker count",
            "Kafka would require every replica to be in sync, "
                + "so any broker restart would block producers that use acks=all.",
            CheckMinIsrWithinFactor
        ),
        Rule.State<KafkaCluster>(
                "KC-014",
                Severity.Warn,
                "min.insync.replicas is below the replication factor",
                "If the two are equal, a single broker restart blocks producers that use acks=all.",
                CheckMinIsrBelowFactor
            )
            .ConcerningRestarts(),
        Rule.State<KafkaCluster>(
            "KC-015",
            Severity.Deny,
            "transaction.state.log.min.isr does not exceed its replication factor",
            "Kafka would require every replica to be in sync, so any broker restart would block transactions.",
            CheckTransactionMinIsr
        ),
        Rule.State<KafkaCluster>(
            "KC-016",
            Severity.Warn,
            "A cluster of three or more brokers replicates records by default",
            "If default.replication.factor or min.insync.replicas is 1, the loss of one broker can lose records.",
            CheckReplicatedByDefault
        ),
    ];

    private static IEnumerable<Finding> CheckAtMostBrokerCount(KafkaCluster cluster, string name) =>
        cluster.Settings().Number(name) is { } value && value > cluster.BrokerCount()
            ? [Invalid(name, value, $"must be at most {cluster.BrokerCount()}, the number of brokers")]
            : [];

    private static IEnumerable<Finding> CheckMinIsrWithinFactor(KafkaCluster cluster, RuleInput input)
    {
        var settings = cluster.Settings();
        if (settings.Number(MinIsr) is not { } minimum)
            return [];
        return settings.Number(Factor) is { } factor && minimum > factor
            ? [Invalid(MinIsr, minimum, $"must not exceed {Factor} {factor}")]
            : CheckAtMostBrokerCount(cluster, MinIsr);
    }

    private static IEnumerable<Finding> CheckMinIsrBelowFactor(KafkaCluster cluster, RuleInput input)
    {
        if (cluster.Settings().Number(MinIsr) is > 1 and { } minimum && cluster.EffectiveNumber(Factor) == minimum)
            yield return Finding.Remark(
                Settings.Path(MinIsr),
                $"{MinIsr} equals the replication factor: any restart blocks acks=all producers"
            );
    }

    private static IEnumerable<Finding> CheckTransactionMinIsr(KafkaCluster cluster, RuleInput input)
    {
        var settings = cluster.Settings();
        var factor = settings.Number(TransactionFactor) ?? Math.Min(3, cluster.BrokerCount());
        if (settings.Number(TransactionMinIsr) is { } minimum && minimum > factor)
            yield return Invalid(TransactionMinIsr, minimum, $"must not exceed {TransactionFactor} {factor}");
    }

    private static IEnumerable<Finding> CheckReplicatedByDefault(KafkaCluster cluster, RuleInput input) =>
        cluster.BrokerCount() < BrokerDefaults.Factor
            ? []
            :
            [
                .. CheckAtLeastTwo(cluster, Factor, $"{BrokerDefaults.Factor}"),
                .. CheckAtLeastTwo(cluster, MinIsr, MinIsrAdvice(cluster)),
            ];

    /// <summary>
    /// With a replication factor of 2, raising only the minimum to 2 would violate KC-014, so the advice also raises
    /// the factor.
    /// </summary>
    private static string MinIsrAdvice(KafkaCluster cluster) =>
        cluster.Settings().Number(Factor) == BrokerDefaults.MinIsr
            ? $"{BrokerDefaults.MinIsr}, and {Factor} to {BrokerDefaults.Factor}"
            : $"{BrokerDefaults.MinIsr}";

    private static IEnumerable<Finding> CheckAtLeastTwo(KafkaCluster cluster, string name, string advice)
    {
        if (cluster.Settings().Number(name) == 1)
            yield return Finding.Remark(Settings.Path(name), $"{name} is 1; set it to {advice}");
    }

    private static Finding Invalid(string name, long value, string detail) =>
        Finding.Invalid(Settings.Path(name), $"{value}", detail);
}
