using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Core.Kinds.Karapace.RestProxies.Rules;

/// <summary>RP-05: validates the consumer idle timeout and the request size limit of a RestProxy.</summary>
internal static class ProxyClientRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<RestProxy>(
            "RP-05",
            Severity.Deny,
            "The idle timeout and the request size limit are usable",
            "With a value of 0, consumers would expire immediately or every request would be rejected. "
                + "Brokers reject records that exceed their message.max.bytes.",
            (proxy, input) => [.. CheckLimitsArePositive(proxy.Spec), .. CheckRequestSizeFitsCluster(proxy, input)]
        ),
    ];

    private static IEnumerable<Finding> CheckLimitsArePositive(RestProxySpec spec)
    {
        if (!spec.Consumer.IdleTimeout.AsSpan().ContainsAnyInRange('1', '9'))
            yield return Finding.Invalid(
                FieldPath.Spec.Field("consumer").Field("idleTimeout"),
                Print.Value(spec.Consumer.IdleTimeout),
                "must be longer than 0s"
            );
        if (spec.MaxRequestBytes is { Value: < 1 } bytes)
            yield return Finding.Invalid(
                FieldPath.Spec.Field("maxRequestBytes"),
                Print.Value(bytes.ToString()),
                "must be at least 1"
            );
    }

    private static IEnumerable<Finding> CheckRequestSizeFitsCluster(RestProxy proxy, RuleInput input)
    {
        if (
            proxy.Spec.MaxRequestBytes is { } maxRequestBytes
            && input.Related.FindSiblingCluster(proxy, proxy.Spec.ClusterRef.Name) is { } cluster
            && cluster.EffectiveNumber("message.max.bytes") is { } maxMessageBytes
            && maxRequestBytes.Value > maxMessageBytes
        )
        {
            yield return Finding
                .Remark(
                    FieldPath.Spec.Field("maxRequestBytes"),
                    $"maxRequestBytes {maxRequestBytes} exceeds message.max.bytes {maxMessageBytes} of "
                        + $"cluster {Print.Value(cluster.Metadata.Name)}, so the brokers reject larger records"
                )
                .AsWarning();
        }
    }
}
