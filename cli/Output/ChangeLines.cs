using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Output;

/// <summary>Formats the details of one change for <c>audit show</c>. Pure.</summary>
internal static class ChangeLines
{
    /// <param name="events">All events of the change, in offset order.</param>
    public static IEnumerable<StyledLine> Of(ChangeSummary change, IReadOnlyCollection<AuditLogEntry> events) =>
        [
            Field("change", change.History.ChangeId),
            Field("resource", change.History.Resource.ToString()),
            Field(
                "operation",
                change.Operation is { } operation
                    ? PlanPrinter.OperationName(operation)
                    : "unknown: the request is not in the records that were read"
            ),
            .. change.Cause is { } cause ? CauseLines(cause, change.Deletion) : [],
            .. change.PlanId is { } plan ? [Field("plan", plan)] : Array.Empty<StyledLine>(),
            StyledLine.Of(
                ("outcome    ", Tone.Strong),
                (change.Outcome, change.Level.ToTone()),
                (
                    $"{(change.Duration is { } duration ? $" after {Durations.Format(duration)}" : "")}{(change.Remark is { } remark ? $": {remark}" : "")}",
                    Tone.Plain
                )
            ),
            .. change.Attempts > 1 ? [Field("attempts", $"{change.Attempts}")] : Array.Empty<StyledLine>(),
            .. change.Clients is { } clients ? [Field("clients", clients.ToString())] : Array.Empty<StyledLine>(),
            .. Section("fields", change.Deltas.Select(PlanPrinter.Print)),
            .. Section(
                "effects",
                change.Effects.Select(
                    (effect, index) =>
                        $"{index + 1}. {effect.Summary}{string.Concat(effect.AllRisks().Select(RiskSuffix))}"
                )
            ),
            .. Section("denials", change.Denials),
            .. Section("warnings", change.Warnings),
            .. Section(
                "moves",
                events
                    .Select(entry => entry.Envelope.Data)
                    .OfType<PlatformEvent.ChangeProgressed>()
                    .SelectMany(progress => progress.Moves ?? [])
                    .Select(move => move.ToString())
            ),
            StyledLine.Empty,
            .. EventTable(events),
        ];

    private static IEnumerable<StyledLine> CauseLines(CauseData cause, OutsideDeletion? deletion)
    {
        if (EventText.IsFromDefaults(cause))
        {
            yield return Field("cause", "the worker applied the configured defaults of the event cluster");
            yield break;
        }

        if (cause.IsCommitUnknown)
        {
            yield return Field("cause", "an earlier commit; an earlier change of this resource names it");
            yield break;
        }

        var isFromCommit = cause.Kind is not ("drift" or "kubectl" or "automatic");
        var origin =
            cause.Reason is { } reason ? $"requested by a worker, because {reason}"
            : deletion is null ? $"changed in the cluster by {EventText.Managers(cause.Managers)}"
            : $"{deletion.Describe()} at {Durations.FormatTime(deletion.Time)}";
        if (!isFromCommit)
            yield return Field(
                "cause",
                $"{origin}; "
                    + $"{(cause.IsHandApplied ? "the resource is not managed by Git" : "the active revision is:")}"
            );
        if (cause.IsHandApplied)
            yield break;
        var merged = cause.Commit.Merged;
        if (merged is not null)
        {
            yield return Field("cause", $"commit {merged.Sha}");
            yield return Field("", $"by {merged.Author}");
            yield return Field("", "  " + EventText.FirstLine(merged.Message));
        }

        var label = merged is null ? "cause" : "merge";
        yield return Field(
            isFromCommit ? label : "",
            $"commit {cause.Commit.Sha} on {cause.Commit.Branch} of {cause.Commit.Repository}"
        );
        if (cause.Commit.Author.Length == 0)
            yield break;
        yield return Field("", $"by {cause.Commit.Author} at {Durations.FormatTime(cause.Commit.Time)}");
        foreach (var line in cause.Commit.Message.TrimEnd().Split('\n'))
            yield return Field("", "  " + line.TrimEnd('\r'));
    }

    private static ImmutableArray<StyledLine> Section(string title, IEnumerable<string> lines) =>
        lines.Select(line => StyledLine.Plain("  " + line)).ToImmutableArray() is { Length: > 0 } section
            ? section.Insert(0, StyledLine.Of((title, Tone.Strong)))
            : [];

    /// <summary>
    /// Formats the events as a table, without the copy progress events, which can arrive every few seconds for hours.
    /// The outcome line shows the latest one, and JSON and YAML output include them all.
    /// </summary>
    private static IEnumerable<StyledLine> EventTable(IEnumerable<AuditLogEntry> events) =>
        TextTable.Of(
            events.Where(entry => entry.Envelope.Data is not PlatformEvent.ChangeProgressed { Copying: not null }),
            ("Time", entry => Durations.FormatTime(entry.Envelope.Time)),
            ("Event", entry => new StyledText(
                EventText.ShortType(entry.Envelope.Data),
                EventText.LevelOf(entry.Envelope.Data).ToTone()
            )),
            ("Partition", entry => entry.Record.Partition.ToString()),
            ("Offset", entry => entry.Record.Offset.ToString()),
            ("Producer", entry => $"{entry.Envelope.Producer} #{entry.Envelope.Sequence}"),
            ("Chain", entry => entry.Envelope.Chain[..12]),
            ("Message", entry => EventText.Describe(entry.Envelope.Data))
        );

    private static StyledLine Field(string name, string value) =>
        StyledLine.Of((name.PadRight(11), Tone.Strong), (value, Tone.Plain));

    private static string RiskSuffix(RiskClass risk) =>
        risk == RiskClass.Restart ? " (restarts nodes)" : $" ({Hazard.NameOf(risk)})";
}
