using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Output;

/// <summary>Formats changes as a table with one row each. Pure.</summary>
internal static class ChangeTable
{
    /// <summary>The request of a change can be missing, because retention has deleted it.</summary>
    private const string Unknown = "unknown";

    /// <summary>Formats the changes and the rejections as one table, oldest first.</summary>
    public static IEnumerable<StyledLine> Lines(
        IEnumerable<ChangeSummary> changes,
        IEnumerable<RejectionSummary> rejections
    )
    {
        var rows = changes
            .Select(change => (change.Time, Cells: Row(change)))
            .Concat(rejections.Select(rejection => (rejection.Time, Cells: RejectionRow(rejection))))
            .OrderBy(row => row.Time)
            .Select(row => row.Cells);
        return new TextTable(
            "Time",
            "Change",
            "Resource",
            "Operation",
            "Commit",
            "Author",
            "Outcome",
            "Duration",
            "Message"
        ).Lines([.. rows]);
    }

    private static ImmutableArray<StyledText> RejectionRow(RejectionSummary rejection) =>
        [
            Durations.FormatTime(rejection.Time),
            "-",
            rejection.Resource.ToString(),
            rejection.Operation ?? "-",
            EventText.ShortId(rejection.Commit ?? "-"),
            rejection.Commit is null ? rejection.Author : EventText.NameOf(rejection.Author),
            new StyledText(rejection.Outcome, Tone.Error),
            "-",
            rejection.Remark,
        ];

    private static ImmutableArray<StyledText> Row(ChangeSummary change) =>
        [
            Durations.FormatTime(change.Time),
            EventText.ShortId(change.History.ChangeId),
            change.History.Resource.ToString(),
            change.Operation is { } operation ? PlanPrinter.OperationName(operation) : Unknown,
            change.Cause is { IsHandApplied: true } or { IsCommitUnknown: true } or { Kind: "drift" }
                ? "-"
                : change.Cause?.Commit.ShortSha ?? Unknown,
            change.Deletion?.Describe() ?? (change.Cause is { } cause ? AuthorOf(cause) : Unknown),
            new StyledText(change.Outcome, change.Level.ToTone()),
            change.Duration is { } duration ? Durations.Format(duration) : "-",
            MessageOf(change),
        ];

    private static string MessageOf(ChangeSummary change)
    {
        if (change.Clients is not { } clients)
            return change.Remark ?? "";
        return change.Remark is { } remark ? $"{remark}; clients: {clients}" : $"clients: {clients}";
    }

    /// <summary>
    /// Returns the author of a change. For drift and manual changes, this is the field manager, because the author of
    /// the commit did not cause the change.
    /// </summary>
    private static string AuthorOf(CauseData cause) =>
        cause.Kind switch
        {
            "drift" => $"drift: {EventText.Managers(cause.Managers)}",
            _ when EventText.IsFromDefaults(cause) => "configured defaults",
            "automatic" => "automatic",
            "kubectl" => $"manual: {EventText.Managers(cause.Managers)}",
            _ => EventText.Author(cause.Commit),
        };
}
