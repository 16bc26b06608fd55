using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Queries;

namespace GitOpsKafka.Cli.Backups;

/// <summary>Formats the plan, the progress and the result of a restore as text. Pure.</summary>
internal static class RestoreLines
{
    public static IEnumerable<StyledLine> Topics(RestorePlan plan) =>
        TextTable.Of(
            plan.Topics.Select(RestoredTopicDocument.Of),
            ("Topic", topic => topic.Name),
            ("Target", topic => topic.Target),
            ("Checkpoint", topic => $"{topic.Checkpoint}"),
            ("Partitions", topic => $"{topic.Partitions}"),
            ("Records", topic => $"{topic.Records}"),
            ("Size", topic => ByteSize.Format(topic.Bytes)),
            ("Expiring", topic => new StyledText(
                $"{topic.ExpiringRecords}",
                topic.ExpiringRecords > 0 ? Tone.Warning : Tone.Plain
            )),
            ("Gaps", topic => new StyledText($"{topic.Gaps.Count}", topic.Gaps.Count > 0 ? Tone.Warning : Tone.Plain)),
            ("Groups", topic => $"{topic.Groups.Count}")
        );

    public static string Summary(RestorePlan plan)
    {
        var acls = plan.Acls.Count > 0 ? $", {Print.Count(plan.Acls.Count, "ACL")}" : "";
        var quotas = plan.Quotas.Count > 0 ? $", {Print.Count(plan.Quotas.Count, "quota")}" : "";
        return $"would restore {Amounts(plan.Topics.Count, plan.Records, plan.Bytes, plan.Groups.Count)}{acls}{quotas}";
    }

    /// <summary>Returns null in a phase that has nothing to show.</summary>
    public static string? Progress(RestoreReport report) =>
        report.Phase switch
        {
            RestorePhase.Restoring => $"restoring: {report.RestoredRecords} of {report.TotalRecords} records "
                + $"({100 * report.RestoredRecords / Math.Max(report.TotalRecords, 1)}%)",
            RestorePhase.Verifying => "verifying the restored records",
            RestorePhase.Committing => "committing the offsets of consumer groups",
            _ => null,
        };

    public static StyledLine Completed(string id, RestoreReport report)
    {
        var amounts = Amounts(report.Topics, report.TotalRecords, report.TotalBytes, report.Groups);
        var duration = Durations.Format(report.FinishedAt - report.StartedAt ?? TimeSpan.Zero);
        return StyledLine.Of(
            report.Missing.Count == 0
                ? ($"restore {id} completed", Tone.Success)
                : ($"restore {id} completed with missing records", Tone.Warning),
            ($" in {duration}: {amounts}, from checkpoint {report.Checkpoint?.Sequence}", Tone.Plain)
        );
    }

    private static string Amounts(int topics, long records, long bytes, int groups) =>
        $"{Print.Count(topics, "topic")}, {records} {(records == 1 ? "record" : "records")} "
        + $"({ByteSize.Format(bytes)}), {Print.Count(groups, "group")}";
}
