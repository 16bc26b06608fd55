using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Platform.Rules.KafkaSettings;

namespace GitOpsKafka.Platform.Kinds.Topics.Rules;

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

    private static long EffectiveRetentionMs(KafkaTopic topic, KafkaCluster? cluster) =>
        topic.Settings().Number("retention.ms") ?? cluster.RetentionMs();

    private static long EffectiveRetentionBytes(KafkaTopic topic, KafkaCluster? cluster) =>
        topic.Settings().Number("retention.bytes") ?? cluster?.EffectiveNumber("log.retention.bytes") ?? Unlimited;
}
