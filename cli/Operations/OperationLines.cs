using GitOpsKafka.Cli.Output;
using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Operations;

namespace GitOpsKafka.Cli.Operations;

/// <summary>Formats an operation as text. Pure.</summary>
internal static class OperationLines
{
    public static IEnumerable<StyledLine> Of(OperationItem item, DateTimeOffset now)
    {
        var age = Durations.Format(now - item.Since);
        var origin = item.Commit is null ? item.Cause : $"commit {item.Commit}";
        (string Label, string? Text)[] facts =
        [
            ("Action:", item.Description),
            ("Resource:", item.Resource.ToString()),
            ("Cause:", item.RequestedBy is null ? origin : $"{origin} ({item.RequestedBy})"),
            ("Approver:", item.ApprovedBy),
            ("Reason:", item.Reason),
            (item.Finished ? "Result:" : "Progress:", item.Message),
            ("Approve:", item.ApproveCommand),
            ("Cancel:", item.CancelCommand),
            ("Remedy:", item.Remedy),
        ];
        yield return StyledLine.Of(
            (item.Phase, item.Level.ToTone()),
            ($"  {item.Namespace}/{item.Name}  ", Tone.Strong),
            (item.Finished ? $"{age} ago" : $"for {age}", Tone.Faint)
        );
        foreach (var (label, text) in facts)
        {
            // A line break in a user's text would look like another fact.
            if (!string.IsNullOrEmpty(text))
                yield return StyledLine.Of(
                    ($"  {label, -10} ", Tone.Faint),
                    (text.ReplaceLineEndings(" "), Tone.Plain)
                );
        }
    }
}
