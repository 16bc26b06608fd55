using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Core.Kinds.Mirrors;

/// <summary>
/// The conditions that report the progress of a mirror. MirrorMaker only logs most failures, such as a missing ACL, so
/// the state of its connectors does not show them. Pure.
/// </summary>
public static class MirrorChecks
{
    public const string CaughtUp = nameof(CaughtUp);

    public const string OffsetsSynced = nameof(OffsetsSynced);

    public const string GroupAheadInTarget = nameof(GroupAheadInTarget);

    public const string GroupTypeUnsupported = nameof(GroupTypeUnsupported);

    public const string RetentionTooShort = nameof(RetentionTooShort);

    private const string RecordsUnverified = nameof(RecordsUnverified);

    private const string LogHint = "if this persists, check the ACLs of the mirror and the log of the Connect workers";

    /// <summary>Several times the default interval in which Kafka Connect stores the position of a connector.</summary>
    private static readonly TimeSpan StallTimeout = TimeSpan.FromMinutes(5);

    internal static ImmutableArray<string> Types { get; } = [CaughtUp, OffsetsSynced];

    internal static ImmutableArray<CheckResult> Unknown(string cause) =>
        [CheckResult.Unknown(CaughtUp, "LagUnknown", cause), CheckResult.Unknown(OffsetsSynced, "LagUnknown", cause)];

    internal static ImmutableArray<CheckResult> Of(
        MirrorProgress progress,
        TimeSpan sinceProgress,
        KafkaMirrorSpec spec
    ) =>
        [
            CheckRecords(progress, sinceProgress, spec.Topics),
            MirrorSettings.SyncsGroups(spec)
                ? CheckGroups(progress, wantsGroups: !spec.Groups.Exclude.Contains("*"))
                : CheckResult.Unknown(
                    OffsetsSynced,
                    "GroupSyncDisabled",
                    $"{MirrorSettings.GroupSyncSetting} is false, so the mirror only writes checkpoints"
                ),
        ];

    /// <summary>
    /// Replaces the result of <c>CaughtUp</c>, which must not be true unless every offset is accounted for.
    /// </summary>
    /// <param name="doubt">Why the gaps in the status may be incomplete. Null if they are complete.</param>
    internal static ImmutableArray<CheckResult> WithGaps(
        ImmutableArray<CheckResult> results,
        KafkaMirrorStatus status,
        string? doubt
    ) => [.. results.Select(result => result.Type == CaughtUp ? CheckGaps(result, status, doubt) : result)];

    /// <summary>
    /// Returns whether records are certainly waiting. If the worker cannot read the source, a transaction marker counts
    /// as lag, so a lag of one offset in a partition can be permanent.
    /// </summary>
    internal static bool HasBacklog(MirrorProgress progress) => progress.MaxPartitionLag > 1;

    private static CheckResult CheckGaps(CheckResult lag, KafkaMirrorStatus status, string? doubt)
    {
        if (status.Gaps is not [var gap, ..])
            return doubt is null || lag.Status != "True"
                ? lag
                : CheckResult.Unknown(CaughtUp, RecordsUnverified, doubt);

        var range = MirrorGaps.Describe(gap);
        var remedy =
            $"check {Print.Count(status.GapCount ?? status.Gaps.Count, "range")} in status.gaps, and accept the loss "
            + $"with the annotation {Approval.LineFor(status.GapsId!)}";
        return gap.Reason switch
        {
            MirrorGapReason.Skipped => CheckResult.Unhealthy(
                CaughtUp,
                "RecordsSkipped",
                $"the mirror has skipped {range}; {remedy}"
            ),
            MirrorGapReason.TopicRecreated => CheckResult.Unhealthy(
                CaughtUp,
                "SourceTopicRecreated",
                $"the topic was recreated in the source, so the mirror may skip {range}; {remedy}"
            ),
            MirrorGapReason.RetentionTooShort => CheckResult.Unhealthy(
                CaughtUp,
                RetentionTooShort,
                $"the target deletes {range} earlier than the source; first set the retention in a KafkaTopic of "
                    + $"the target, because the gap returns until then; if it remains afterward, {remedy}"
            ),
            _ => CheckResult.Unknown(CaughtUp, RecordsUnverified, $"the target may lack {range}; {remedy}"),
        };
    }

    private static CheckResult CheckRecords(MirrorProgress progress, TimeSpan sinceProgress, NameSelection topics)
    {
        if (progress.Topics.IsEmpty)
        {
            return CheckResult.Unhealthy(
                CaughtUp,
                "NoTopicsSelected",
                "no topic in the source matches spec.topics; check the patterns and the ACLs in the source"
            );
        }

        if (!progress.IncompleteTopics.IsEmpty)
        {
            return CheckResult.Unhealthy(
                CaughtUp,
                "TargetTopicMissing",
                $"the target lacks partitions of {Describe(progress.IncompleteTopics, "topic")}; {LogHint}"
            );
        }

        // Kafka hides the topics that a user may not describe, and MirrorMaker never copies internal topics.
        if (progress.Lag == 0 && FindUnusedPattern(progress, topics) is { } pattern)
        {
            return CheckResult.Unhealthy(
                CaughtUp,
                "NoTopicsSelected",
                $"no copied topic matches {Print.Value(pattern)} in spec.topics.include; check the ACLs in the "
                    + "source, or correct or remove the pattern"
            );
        }

        if (progress.Lag == 0)
            return CheckResult.Healthy(CaughtUp, "AllRecordsCopied", "all records have been copied");
        var behind = Describe([.. progress.Topics.Where(topic => topic.Lag > 0).Select(topic => topic.Name)], "topic");
        return sinceProgress > StallTimeout
            ? CheckResult.Unhealthy(CaughtUp, "MirrorStalled", $"no records of {behind} are being copied; {LogHint}")
            : CheckResult.Unhealthy(CaughtUp, "MirrorBehind", $"the target is behind in {behind}");
    }

    /// <summary>Returns an included pattern that matches no copied topic, unless it is also excluded.</summary>
    private static string? FindUnusedPattern(MirrorProgress progress, NameSelection topics) =>
        topics.Include.FirstOrDefault(pattern =>
            topics.Matches(pattern) && !progress.Topics.Any(topic => NamePattern.Matches(pattern, topic.Name))
        );

    private static CheckResult CheckGroups(MirrorProgress progress, bool wantsGroups)
    {
        // MirrorCheckpointConnector reads the offsets of all selected groups together, and only logs a failure.
        if (progress.DeniedGroups.Count > 0)
        {
            return CheckResult.Unhealthy(
                OffsetsSynced,
                "GroupAccessDenied",
                "MirrorMaker finds no new groups while the source denies access to "
                    + $"{Describe([.. progress.DeniedGroups], "group")}; allow Describe on each such group, or change "
                    + "spec.groups so that it selects none of them"
            );
        }

        // Kafka hides the groups that a user may not describe, and a moved consumer would then lose its position.
        if (wantsGroups && progress.Groups.IsEmpty)
        {
            return CheckResult.Unhealthy(
                OffsetsSynced,
                "NoGroupsSelected",
                "no group in the source matches spec.groups and has offsets in the copied topics; check the patterns "
                    + "and the ACLs in the source, or exclude \"*\""
            );
        }

        var byReason = progress.Groups.ToLookup(group => group.Reason, group => group.Name);
        if (byReason.Contains(GroupAheadInTarget))
        {
            return CheckResult.Unhealthy(
                OffsetsSynced,
                GroupAheadInTarget,
                $"records may be skipped in the target by {Describe([.. byReason[GroupAheadInTarget]], "group")}; "
                    + "after a rewind in the source, let the group catch up, or reset its offsets in the target too; "
                    + "if it has already moved, add it to spec.groups.exclude"
            );
        }

        if (byReason.Contains(GroupTypeUnsupported))
        {
            return CheckResult.Unhealthy(
                OffsetsSynced,
                GroupTypeUnsupported,
                "MirrorMaker copies no offsets of share groups and streams groups, so it cannot move "
                    + $"{Describe([.. byReason[GroupTypeUnsupported]], "group")}; set the offsets in the target "
                    + "yourself, and add each such group to spec.groups.exclude"
            );
        }

        ImmutableArray<string> pending = [.. progress.Groups.Where(group => !group.Synced).Select(group => group.Name)];
        return pending.IsEmpty
            ? CheckResult.Healthy(
                OffsetsSynced,
                "AllGroupsSynced",
                $"the target has the offsets of {Print.Count(progress.Groups.Length, "group")}"
            )
            : CheckResult.Unhealthy(
                OffsetsSynced,
                "GroupsNotSynced",
                $"the target lacks offsets of {Describe(pending, "group")}; {LogHint}"
            );
    }

    private static string Describe(ImmutableArray<string> names, string noun) =>
        names.Length == 1
            ? $"{noun} {Print.Value(names[0])}"
            : $"{Print.Count(names.Length, noun)}, such as {Print.Value(names[0])}";
}
