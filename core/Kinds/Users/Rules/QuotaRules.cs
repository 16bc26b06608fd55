using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Rules.General;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Users.Rules;

/// <summary>
/// KU-14: validates the quotas of a KafkaUser. Source: <c>ClientQuotaControlManager.validateQuotaKeyValue</c> in Kafka.
/// </summary>
internal static class QuotaRules
{
    private const string MustBePositive = "must be greater than 0; to block the user, use deny ACLs";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaUser>(
                "KU-14",
                Severity.Deny,
                "Quotas are greater than 0, and byte rates are whole numbers",
                "Kafka rejects other values. With ZooKeeper it accepts 0, which blocks every client of the user.",
                (user, input) =>
                    user.Spec.Quotas is { } quotas ? CheckQuotas(quotas, input.Related.ClusterOf(user)) : []
            )
            .InSchema(NonNegativeConstraint("producerByteRate"), NonNegativeConstraint("consumerByteRate")),
    ];

    private static IEnumerable<Finding> CheckQuotas(UserQuotas quotas, KafkaCluster? cluster) =>
        [
            .. CheckByteRate("producerByteRate", quotas.ProducerByteRate, cluster),
            .. CheckByteRate("consumerByteRate", quotas.ConsumerByteRate, cluster),
            .. CheckPositive("requestPercentage", quotas.RequestPercentage, cluster),
            .. CheckRequestPercentage(quotas.RequestPercentage, cluster),
            .. CheckPositive("controllerMutationRate", quotas.ControllerMutationRate, cluster),
        ];

    private static IEnumerable<Finding> CheckByteRate(string name, Quantity? rate, KafkaCluster? cluster) =>
        rate is not null && rate.Value % 1 != 0
            ?
            [
                Finding.Invalid(
                    QuotaPath(name),
                    Print.Value($"{rate}"),
                    $"must be a whole number of bytes; {SizeChecks.SuffixHint}"
                ),
            ]
            : CheckPositive(name, (double?)rate?.Value, cluster);

    /// <summary>
    /// Checks that a quota is positive. A quota of 0 is only a warning if the cluster uses ZooKeeper or is unknown,
    /// because it may be valid.
    /// </summary>
    private static IEnumerable<Finding> CheckPositive(string name, double? quota, KafkaCluster? cluster)
    {
        if (quota < 0 || (quota == 0 && cluster is { Spec.Zookeeper: null }))
            yield return Finding.Invalid(QuotaPath(name), $"{quota}", MustBePositive);
        else if (quota == 0)
            yield return Finding.FieldRemark(QuotaPath(name), "0 blocks every client of the user").AsWarning();
    }

    /// <summary>
    /// Warns about a request quota that a broker cannot reach. Each I/O thread and network thread counts as 100
    /// percent. Source: https://kafka.apache.org/documentation/#design_quotascpu.
    /// </summary>
    private static IEnumerable<Finding> CheckRequestPercentage(double? percentage, KafkaCluster? cluster)
    {
        var maxPercentage =
            100.0 * (cluster?.EffectiveNumber("num.io.threads") + cluster?.EffectiveNumber("num.network.threads"));
        if (percentage > maxPercentage)
            yield return Finding
                .FieldRemark(
                    QuotaPath("requestPercentage"),
                    $"{percentage} has no effect, because all threads of a broker add up to {maxPercentage} percent"
                )
                .AsWarning();
    }

    /// <summary>
    /// Creates a constraint that rejects only negative values. Whether 0 is valid depends on the cluster, and CEL does
    /// not treat 1.5Ki as an integer.
    /// </summary>
    private static CelConstraint NonNegativeConstraint(string name) =>
        new(
            $"{QuotaPath(name)}",
            "type(self) == int ? self >= 0 : quantity(self).compareTo(quantity('0')) >= 0",
            FieldErrorType.Invalid,
            MustBePositive
        );

    private static FieldPath QuotaPath(string name) => FieldPath.Spec.Field("quotas").Field(name);
}
