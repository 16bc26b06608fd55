using GitOpsKafka.Core.Kinds.Clusters.Rolling;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules;

/// <summary>KC-120 and KC-137: how many brokers may restart concurrently, and when.</summary>
internal static class RollingRestartRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "KC-120",
            Severity.Deny,
            "maxUnavailable is a number from 1 to 1000, or rack",
            "The worker needs a valid batch size for a rolling restart. "
                + "It can restart brokers by rack only if spec.rack is set.",
            CheckMaxUnavailable
        ),
        Rule.State<KafkaCluster>(
            "KC-137",
            Severity.Deny,
            "Restart windows use a known time zone",
            "A window in an unknown time zone never opens, so restarts would be delayed indefinitely.",
            CheckTimeZones
        ),
    ];

    private static IEnumerable<Finding> CheckMaxUnavailable(KafkaCluster cluster, RuleInput input)
    {
        if (cluster.Spec.Rolling.MaxUnavailable is not { } text)
            yield break;
        var path = FieldPath.Spec.Field("rolling").Field("maxUnavailable");
        if (BatchSize.TryParse(text) is not { } size)
            yield return Finding.Invalid(path, Print.Value(text.Text), "must be a number from 1 to 1000, or rack");
        else if (size == BatchSize.WholeRack && cluster.Spec.Rack is null)
            yield return Finding.Invalid(
                path,
                Print.Value(text.Text),
                "requires spec.rack, which assigns each broker to a rack"
            );
    }

    private static IEnumerable<Finding> CheckTimeZones(KafkaCluster cluster, RuleInput input) =>
        from window in FieldPath.Spec.Field("rolling").Field("windows").Items(cluster.Spec.Rolling.Windows)
        where RollingRestartWindows.FindTimeZone(window.Item.TimeZone) is null
        select Finding.Invalid(
            window.Path.Field("timeZone"),
            Print.Value(window.Item.TimeZone!),
            "must be a time zone such as Europe/Berlin"
        );
}
