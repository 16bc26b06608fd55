using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Topics.Rules;

/// <summary>KT-18 and KT-26: validates how long a topic retains its records.</summary>
internal static class RetentionRules
{
    private const long DefaultSegmentBytes = 1L << 30;
    private const long Unlimited = -1;

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaTopic>(
            "KT-18",
            Severity.Warn,
            "Segments roll before their records expire",
            "Kafka deletes a segment only after its newest record has expired, "
                + "so records would outlive the configured retention.",
            CheckSegmentLimits
        ),
        Rule.Transition<KafkaTopic>(
            "KT-26",
            Severity.Warn,
            "Retention is not reduced by more than half",
            "Kafka deletes records beyond the new limit within minutes, and they cannot be recovered.",
            CheckRetentionNotReduced
        ),
    ];

    private static IEnumerable<Finding> CheckSegmentLimits(KafkaTopic topic, RuleInput input)
    {
        var settings = topic.Settings();
        var cluster = input.Related.ClusterOf(topic);
        if (!CleanupPolicy.IncludesDelete(topic, cluster))
            yield break;
        var segmentMs = settings.Number("segment.ms") ?? cluster.SegmentMs();
        if (settings.Number("retention.ms") is >= 0 and { } retentionMs && retentionMs < segmentMs)
            yield return Finding.Remark(
                Settings.Path("retention.ms"),
                "records can outlive retention.ms, because a segment stays open for up to segment.ms "
                    + $"{Print.Duration(segmentMs)}"
            );
        var segmentBytes = settings.Number("segment.bytes")
            ?? cluster?.EffectiveNumber("log.segment.bytes")
            ?? DefaultSegmentBytes;
        if (settings.Number("retention.bytes") is >= 0 and { } retentionBytes && retentionBytes < segmentBytes)
            yield return Finding.Remark(
                Settings.Path("retention.bytes"),
                "a partition can exceed retention.bytes, because a segment grows up to segment.bytes "
                    + $"{Print.Bytes(segmentBytes)}"
            );
    }

    private static IEnumerable<Finding> CheckRetentionNotReduced(KafkaTopic old, KafkaTopic topic, RuleInput input)
    {
        if (ServerPolicy.ForKindOf(topic.TryClusterKey()).KeepsUndeclared)
            return CheckExternalRetention(old, topic);
        var cluster = input.Related.ClusterOf(topic);
        if (!CleanupPolicy.IncludesDelete(topic, cluster))
            return [];
        // A topic without the delete policy had unlimited retention, regardless of its retention configuration.
        var wasCompactOnly = !CleanupPolicy.IncludesDelete(old, cluster);
        var byAge = CheckReduction(
            "retention.ms",
            wasCompactOnly ? Unlimited : EffectiveRetentionMs(old, cluster),
            EffectiveRetentionMs(topic, cluster),
            Print.Duration
        );
        var bySize = CheckReduction(
            "retention.bytes",
            wasCompactOnly ? Unlimited : EffectiveRetentionBytes(old, cluster),
            EffectiveRetentionBytes(topic, cluster),
            Print.Bytes
        );
        return new[] { byAge, bySize }.OfType<Finding>();
    }

    /// <summary>An external cluster has unknown defaults, and keeps a setting that is removed.</summary>
    private static IEnumerable<Finding> CheckExternalRetention(KafkaTopic old, KafkaTopic topic)
    {
        if (!CleanupPolicy.IncludesDelete(topic.Settings().IsSet(CleanupPolicy.Key) ? topic : old, cluster: null))
            return [];
        var wasCompactOnly = !CleanupPolicy.IncludesDelete(old, cluster: null);
        return new[] { Check("retention.ms", Print.Duration), Check("retention.bytes", Print.Bytes) }.OfType<Finding>();

        Finding? Check(string name, Func<long, string> format)
        {
            if ((topic.Settings().Number(name) ?? old.Settings().Number(name)) is not (>= 0 and { } after))
                return null;
            if ((wasCompactOnly ? Unlimited : old.Settings().Number(name)) is { } before)
                return CheckReduction(name, before, after, format);
            return Finding.Remark(
                Settings.Path(name),
                $"{name} had the unknown default of the external cluster, and all data beyond {format(after)} becomes "
                    + "eligible for deletion"
            );
        }
    }

    private static Finding? CheckReduction(string name, long before, long after, Func<long, string> format) =>
        (before, after) switch
        {
            (_, < 0) => null,
            (< 0, _) => Finding.Remark(
                Settings.Path(name),
                $"{name} was unlimited, so all data beyond {format(after)} becomes eligible for deletion"
            ),
            _ when after < before / 2m => Finding.Remark(
                Settings.Path(name),
                $"about {(1 - (after / (decimal)before)) * 100:0}% of stored data becomes eligible for deletion"
            ),
            _ => null,
        };

    internal static long EffectiveRetentionMs(KafkaTopic topic, KafkaCluster? cluster) =>
        topic.Settings().Number("retention.ms") ?? cluster.RetentionMs();

    internal static long EffectiveRetentionBytes(KafkaTopic topic, KafkaCluster? cluster) =>
        topic.Settings().Number("retention.bytes") ?? cluster?.EffectiveNumber("log.retention.bytes") ?? Unlimited;
}
