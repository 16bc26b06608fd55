using GitOpsKafka.Queries;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.History.Verification;
using GitOpsKafka.Queries.History.Views;

namespace GitOpsKafka.Ui.Pages.History;

/// <summary>The words and levels with which the history pages describe commits and changes. Pure.</summary>
internal static class HistoryText
{
    /// <summary>Returns an enum member as words, such as <c>in progress</c>.</summary>
    public static string Words<T>(T value)
        where T : struct, Enum => QueryParameters.NameOf(value).Replace('-', ' ');

    public static string Verb(ChangeOperation? operation) =>
        operation switch
        {
            ChangeOperation.Create => "Create",
            ChangeOperation.Update => "Update",
            ChangeOperation.Delete => "Delete",
            ChangeOperation.Restore => "Revert",
            _ => "Change",
        };

    public static StatusLevel LevelOf(ChangeOperation? operation) =>
        operation switch
        {
            ChangeOperation.Create => StatusLevel.Success,
            ChangeOperation.Update => StatusLevel.Neutral,
            ChangeOperation.Delete => StatusLevel.Error,
            ChangeOperation.Restore => StatusLevel.Warning,
            _ => StatusLevel.Inactive,
        };

    /// <summary>Returns the color of a state in a bar. Work in progress is blue, as its badge is.</summary>
    public static StatusLevel BarLevelOf(ChangeState state) =>
        state switch
        {
            ChangeState.Running => StatusLevel.Neutral,
            ChangeState.Pending => StatusLevel.Inactive,
            _ => ChangeStates.LevelOf(state),
        };

    public static StatusLevel LevelOf(ClientImpactData clients) =>
        clients switch
        {
            { LostRecords: > 0 } => StatusLevel.Error,
            { FailedProbes: > 0 } => StatusLevel.Warning,
            _ => StatusLevel.Success,
        };

    /// <summary>Returns the counts with the completed changes first, so that a bar fills from the left.</summary>
    public static IEnumerable<StateCount> InBarOrder(CommitItem commit) =>
        commit
            .Counts.OrderBy(count => ChangeStates.IsOpen(count.State))
            .ThenBy(count => count.State != ChangeState.Applied);

    /// <summary>Returns text such as <c>2 applied, 1 failed</c>.</summary>
    public static string Counts(CommitItem commit) =>
        string.Join(", ", InBarOrder(commit).Select(count => $"{Format.Number(count.Count)} {Words(count.State)}"));

    public static string Subject(string? subject) => string.IsNullOrWhiteSpace(subject) ? "(no message)" : subject;

    /// <summary>Returns the message without its first line.</summary>
    public static string Body(string message) => message.Split('\n', 2) is [_, var body] ? body.Trim() : "";

    /// <summary>Returns a time in UTC with milliseconds, because the events of one change are close together.</summary>
    public static string Timestamp(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss.fff", CultureInfo.InvariantCulture);

    /// <summary>Returns how long a change took, or how long it has been open.</summary>
    public static TimeSpan? Duration(ChangeItem change, DateTimeOffset now) =>
        (change.IsOpen ? now : change.EndedAt) - change.RequestedAt;

    public static string Explain(VerificationSummary summary) =>
        summary.Status switch
        {
            VerificationStatus.Intact when summary.IsSigned =>
                "No event was altered, removed, inserted or reordered, and the log matches the signed checkpoint.",
            VerificationStatus.Intact => "The hash chains are complete. No signed checkpoint was compared, so a "
                + "truncated or completely rewritten log would not be detected.",
            VerificationStatus.NotIntact => "The log differs from what GitOpsKafka published. Export it with "
                + "'gitopskafka audit export' to preserve the evidence, and check who can write to the event topic.",
            VerificationStatus.Rechecking =>
                "The log was intact, but the console cannot confirm that the current records continue it. Expiry, "
                    + "outages and harmless duplicates can cause this. The console verifies the whole log again.",
            VerificationStatus.Unknown => "The log was intact, but the console has been unable to verify it since. It "
                + "may have been changed or deleted.",
            _ => "The console verifies the whole log after it has loaded it.",
        };
}
