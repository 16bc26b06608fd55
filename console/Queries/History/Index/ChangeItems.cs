using System.Text.Encodings.Web;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Queries.History.Index;

/// <summary>Reads the events of a change and builds its item, within limits that keep a page small. Immutable.</summary>
/// <param name="MaxLines">The maximum number of fields, and of effects.</param>
/// <param name="MaxTextLength">The maximum length of one value.</param>
internal sealed record ChangeItems(int MaxLines, int MaxTextLength)
{
    public static readonly JsonSerializerOptions Readable = new()
    {
        // The page encodes the text.
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        WriteIndented = true,
        MaxDepth = 256,
    };

    /// <summary>The limits for a list of changes.</summary>
    public static ChangeItems Brief { get; } = new(12, 400);

    /// <summary>The limits for the page of one change.</summary>
    public static ChangeItems Complete { get; } = new(5000, 200_000);

    public ChangeItem Read(AuditStore store, int number)
    {
        var table = store.Table;
        var change = table.Changes[number];
        var origin = table.Origins[change.Origin];
        var commit = table.Commits[change.Commit];
        var item = new ChangeItem(
            table.ChangeIds[number]!,
            table.Resources[change.Resource]!,
            change.State,
            table.Events[change.Beginning].Time
        )
        {
            Operation = origin?.Operation,
            Risk = origin?.Risk ?? RiskClass.Safe,
            Cause = origin?.Cause,
            Commit = table.Shas[change.Commit],
            CommitSubject = commit.Subject,
            Person = ShortText.NameOf(table.Persons[change.Person]),
            StartedAt = change.FirstStart == 0 ? null : table.Events[change.FirstStart].Time,
            EndedAt = change.Outcome == 0 ? null : table.Events[change.Outcome].Time,
        };
        var history = new ChangeHistory(
            item.Id,
            item.Resource,
            store.ReadEvent(change.Requested),
            store.ReadEvent(change.Blocked),
            [],
            store.ReadEvent(change.Progress),
            store.ReadEvent(change.Outcome),
            store.ReadEvent(change.LastFailure)
        );
        try
        {
            return WithDetails(item, history);
        }
        catch (Exception failure) when (EventItems.IsInvalidData(failure))
        {
            return item with { Remark = EventItems.InvalidDataText };
        }
    }

    public FieldChange Format(FieldDelta delta)
    {
        var redacted = DeltaRedaction.Of(delta);
        return new FieldChange(redacted.Path, Format(redacted.Before), Format(redacted.After));
    }

    private ChangeItem WithDetails(ChangeItem item, ChangeHistory history)
    {
        var summary = new ChangeSummary(history);
        var deltas = (history.Requested?.Data as PlatformEvent.ChangeRequested)?.Deltas ?? [];
        var step = history.Progress?.Data as PlatformEvent.ChangeProgressed;
        return item with
        {
            Reason = summary.Cause is { Kind: "automatic", Reason: { } reason }
                ? Print.Truncate(reason, MaxTextLength)
                : null,
            Remark = summary.Remark is { } remark ? Print.Truncate(remark, Math.Max(MaxTextLength, 1000)) : null,
            Block = summary.BlockReason is { } block
                ? new BlockReason(block.Code, Print.Truncate(block.Explanation, Math.Max(MaxTextLength, 1000)))
                : null,
            Progress = step is null ? null : new ChangeStep(step.Step, step.Done, step.Total),
            IsPaused = item.State == ChangeState.Running && step?.Pause is { Until: null },
            Clients = summary.Clients,
            Fields = [.. deltas.Take(MaxLines).Select(Format)],
            OmittedFields = Math.Max(0, deltas.Length - MaxLines),
            Effects =
            [
                .. summary
                    .Effects.Take(MaxLines)
                    .Select(effect => effect with { Summary = Print.Truncate(effect.Summary, MaxTextLength) }),
            ],
            OmittedEffects = Math.Max(0, summary.Effects.Length - MaxLines),
            Warnings = Shorten(summary.Warnings),
            Denials = Shorten(summary.Denials),
        };
    }

    private ImmutableArray<string> Shorten(ImmutableArray<string> messages) =>
        [.. messages.Take(MaxLines).Select(message => Print.Truncate(message, Math.Max(MaxTextLength, 1000)))];

    private string? Format(JsonElement? value) =>
        value switch
        {
            null => null,
            { ValueKind: JsonValueKind.String } text => Print.Truncate(text.GetString()!, MaxTextLength),
            { } other => Print.Truncate(JsonSerializer.Serialize(other, Readable), MaxTextLength),
        };
}
