using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Topics.Rules;

namespace GitOpsKafka.Core.Kinds.Backups.Rules;

/// <summary>KB-12 to KB-15: validates the interval and the retention of a backup.</summary>
internal static class BackupScheduleRules
{
    /// <summary>The default of <c>delete.retention.ms</c>, for which Kafka keeps a tombstone.</summary>
    private const long DefaultTombstoneMs = 86_400_000;

    private static readonly TimeSpan MinInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MaxInterval = TimeSpan.FromDays(1);
    private static readonly TimeSpan MinDrillInterval = TimeSpan.FromMinutes(1);
    private static readonly FieldPath IntervalPath = FieldPath.Spec.Field("interval");
    private static readonly FieldPath RetentionPath = FieldPath.Spec.Field("retention");

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaBackup>(
            "KB-12",
            Severity.Deny,
            "The interval is from 5s to 1d, and drills are at least 1m apart",
            "Each checkpoint writes objects and an audit event, and each drill writes a copy of its topics.",
            CheckIntervals
        ),
        Rule.State<KafkaBackup>(
            "KB-13",
            Severity.Deny,
            "The retention is at least the interval",
            "Otherwise a checkpoint would expire before the next one is taken.",
            CheckRetention
        ),
        Rule.State<KafkaBackup>(
            "KB-14",
            Severity.Warn,
            "Topics keep their records for at least two intervals",
            "Otherwise one late checkpoint lets Kafka delete records or tombstones before they are copied.",
            CheckTopicRetention
        ),
        Rule.Transition<KafkaBackup>(
            "KB-15",
            Severity.Warn,
            "The retention is not reduced",
            "Older checkpoints and their records are deleted from the store, and cannot be recovered.",
            CheckRetentionNotReduced
        ),
    ];

    private static IEnumerable<Finding> CheckIntervals(KafkaBackup backup, RuleInput input)
    {
        var interval = BackupSchedule.IntervalOf(backup.Spec);
        if (interval < MinInterval || interval > MaxInterval)
            yield return Finding.Invalid(IntervalPath, Print.Value(backup.Spec.Interval), "must be from 5s to 1d");
        if (backup.Spec.Drill is { } drill && DurationText.TryParse(drill.Interval) < MinDrillInterval)
        {
            var path = FieldPath.Spec.Field("drill").Field("interval");
            yield return Finding.Invalid(path, Print.Value(drill.Interval), "must be at least 1m");
        }
    }

    private static IEnumerable<Finding> CheckRetention(KafkaBackup backup, RuleInput input)
    {
        if (DurationText.TryParse(backup.Spec.Retention) < BackupSchedule.IntervalOf(backup.Spec))
        {
            yield return Finding.Invalid(
                RetentionPath,
                Print.Value(backup.Spec.Retention!),
                $"must be at least spec.interval {backup.Spec.Interval}; note that m means minutes, and d means days"
            );
        }
    }

    private static IEnumerable<Finding> CheckTopicRetention(KafkaBackup backup, RuleInput input)
    {
        var selection = backup.Spec.Topics;
        if (!selection.Include.Concat(selection.Exclude).All(SelectionRules.IsTopicPattern))
            yield break;

        var cluster = input.Related.FindParent<KafkaCluster>(backup);
        var requiredMs = 2 * BackupSchedule.IntervalOf(backup.Spec).TotalMilliseconds;
        var overtaken = input
            .Related.ActiveTopicsOf(backup.TryParentKey())
            .Where(topic => selection.Matches(topic.TopicName))
            .Select(topic => (Name: topic.TopicName, KeptMs: KeptMs(topic, cluster)))
            .Where(topic => topic.KeptMs < requiredMs)
            .OrderBy(topic => topic.KeptMs)
            .ThenBy(topic => topic.Name, StringComparer.Ordinal)
            .ToList();
        if (overtaken is not [var shortest, ..])
            yield break;

        var others = overtaken.Count > 1 ? $" (and {Print.Count(overtaken.Count - 1, "more topic")})" : "";
        yield return Finding.FieldRemark(
            IntervalPath,
            $"topic {shortest.Name}{others} keeps records for only {Print.Duration(shortest.KeptMs)}, so the backup "
                + "may get gaps; shorten the interval, raise the retention or exclude the topic"
        );
    }

    /// <summary>Returns the shortest time after which Kafka may delete a record or a tombstone of the topic.</summary>
    private static long KeptMs(KafkaTopic topic, KafkaCluster? cluster)
    {
        var keptMs = long.MaxValue;
        var settings = topic.Settings();
        var retentionMs = settings.Number("retention.ms") ?? cluster.RetentionMs();
        if (CleanupPolicy.IncludesDelete(topic, cluster) && retentionMs >= 0)
            keptMs = retentionMs;
        if (CleanupPolicy.IncludesCompact(topic, cluster))
            keptMs = Math.Min(keptMs, Math.Max(settings.Number("delete.retention.ms") ?? DefaultTombstoneMs, 0));
        return keptMs;
    }

    private static IEnumerable<Finding> CheckRetentionNotReduced(KafkaBackup old, KafkaBackup backup, RuleInput input)
    {
        if (
            DurationText.TryParse(backup.Spec.Retention)
            < (DurationText.TryParse(old.Spec.Retention) ?? TimeSpan.MaxValue)
        )
        {
            yield return Finding.FieldRemark(
                RetentionPath,
                $"checkpoints older than {backup.Spec.Retention} will be deleted from the store"
            );
        }
    }
}
