using GitOpsKafka.Backup.Verification;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Balancing;

namespace GitOpsKafka.Cli.Backups;

/// <summary>Formats the results of <c>backup list</c> and <c>backup verify</c> as text. Pure.</summary>
internal static class BackupLines
{
    public static IEnumerable<StyledLine> Checkpoints(IEnumerable<ListedCheckpoint> checkpoints) =>
        TextTable.Of(
            checkpoints,
            ("Checkpoint", checkpoint => checkpoint.Sequence.ToString()),
            ("Time", checkpoint => Time(checkpoint.Time)),
            ("Commit", checkpoint => checkpoint.Commit is { } commit ? commit[..Math.Min(commit.Length, 8)] : "<none>"),
            ("State", checkpoint =>
                checkpoint.Complete
                    ? new StyledText("complete", Tone.Success)
                    : new StyledText("incomplete", Tone.Faint)
            ),
            ("Topics", checkpoint => checkpoint.Topics.ToString()),
            ("Records", checkpoint => checkpoint.Records.ToString()),
            ("Size", checkpoint => ByteSize.Format(checkpoint.Bytes)),
            ("Total Records", checkpoint => checkpoint.TotalRecords.ToString()),
            ("Total Size", checkpoint => ByteSize.Format(checkpoint.TotalBytes))
        );

    public static IEnumerable<StyledLine> Topics(IEnumerable<ListedTopic> topics) =>
        TextTable.Of(
            topics,
            ("Topic", topic => topic.Name),
            ("Id", topic => new StyledText(topic.Id, Tone.Faint)),
            ("First", topic => Point(topic.FirstRecoverablePoint)),
            ("Last", topic => Point(topic.LastRecoverablePoint)),
            ("State", topic =>
                topic.Current ? new StyledText("current", Tone.Success) : new StyledText("removed", Tone.Warning)
            ),
            ("Records", topic => topic.Records?.ToString() ?? "<unknown>"),
            ("Size", topic => topic.Bytes is { } bytes ? ByteSize.Format(bytes) : "<unknown>")
        );

    public static string Summary(BackupListDocument backup)
    {
        var count = Print.Count(backup.TotalCheckpoints, "checkpoint");
        if (backup.Checkpoints.Count < backup.TotalCheckpoints)
            count = $"{backup.Checkpoints.Count} of {count}";
        return backup is { FirstRecoverablePoint: { } first, LastRecoverablePoint: { } last }
            ? $"{count}, recoverable from {Time(first.Time)} to {Time(last.Time)}"
            : $"{count}, no recovery point yet";
    }

    public static string Gap(BackupGap gap) =>
        $"Kafka deleted offsets {gap.FromOffset} to {gap.ToOffset - 1} of partition {gap.Partition} of {gap.Topic} "
        + "before the backup copied them";

    public static StyledLine Finding(BackupFinding finding)
    {
        var topics = PlanBackups.List(finding.Topics);
        return StyledLine.Of(
            ($"{finding.Key} {finding.Problem}", Tone.Error),
            (topics.Length == 0 ? "" : $"; it affects {topics}", Tone.Plain)
        );
    }

    /// <summary>Returns a line such as <c>2 checkpoints, 1 pack (1.1 MiB, records read: 50): intact</c>.</summary>
    public static StyledLine Summary(VerificationReport report)
    {
        var counts = $"{Print.Count(report.Checkpoints, "checkpoint")}, {Print.Count(report.Packs, "pack")}";
        var depth = report.Records is { } records ? $"records read: {records}" : "records not read";
        var problems = report is { Findings: [], Missing: { } missing }
            ? Print.Count(missing.Count, "missing range")
            : Print.Count(report.Findings.Count, "finding");
        var result = report.IsIntact ? "intact" : $"NOT intact, {problems}";
        return StyledLine.Of(
            ($"{counts} ({ByteSize.Format(report.Bytes)}, {depth}): ", Tone.Plain),
            (result, report.IsIntact ? Tone.Success : Tone.Error)
        );
    }

    private static string Time(DateTimeOffset time) => $"{time.UtcDateTime:yyyy-MM-ddTHH:mm:ssZ}";

    private static string Point(CheckpointSummary point) => $"{point.Sequence} ({Time(point.Time)})";
}
