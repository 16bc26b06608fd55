using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Queries.History.Index;

/// <summary>Reads a record and builds its item.</summary>
internal static class EventItems
{
    public const string InvalidDataText = "An event has invalid data, which GitOpsKafka cannot have written.";

    private const int MaxTextLength = 400;

    public static EventItem Read(AuditStore store, int number, int maxTextLength = MaxTextLength)
    {
        var table = store.Table;
        var row = table.Events[number];
        var (level, text) = Describe(EventCodec.Decode(store.ReadPayload(number).Bytes));
        return new EventItem(
            row.Id.ToString("x16", CultureInfo.InvariantCulture),
            row.Time,
            table.Types[row.Type]!,
            level,
            table.Resources[row.Resource],
            Print.Truncate(text, maxTextLength)
        )
        {
            Person = ShortText.NameOf(table.Persons[table.PersonOf(row)]),
            Commit = table.Shas[table.CommitOf(row)],
            ChangeId = table.Changes[row.Change].First == 0 ? null : table.ChangeIds[row.Change],
        };
    }

    /// <summary>
    /// Returns whether an event that the codec accepted can cause the exception: a null element, a duration that is out
    /// of range, or an unpaired surrogate. Any client can write to the topic, and one record must not break a list.
    /// </summary>
    public static bool IsInvalidData(Exception failure) =>
        failure is NullReferenceException or ArgumentException or OverflowException or InvalidOperationException;

    private static (StatusLevel Level, string Text) Describe(DecodedEvent decoded)
    {
        if (decoded is DecodedEvent.Malformed malformed)
            return (StatusLevel.Error, $"The record is not a GitOpsKafka event: {malformed.Reason}");
        if (decoded is not DecodedEvent.Known known)
            return (StatusLevel.Inactive, "This release does not know the event type. Upgrade the console to read it.");
        try
        {
            var data = known.Envelope.Data;
            if (data is PlatformEvent.DriftDetected drift)
                data = drift with { Deltas = [.. drift.Deltas.Select(DeltaRedaction.Of)] };
            // The console shows regular progress in blue, and reserves the color of a warning for a pause.
            var isRegularStep = data is PlatformEvent.ChangeProgressed { Pause: null or { Until: not null } };
            return (isRegularStep ? StatusLevel.Neutral : EventText.LevelOf(data), EventText.Describe(data));
        }
        catch (Exception failure) when (IsInvalidData(failure))
        {
            return (StatusLevel.Error, InvalidDataText);
        }
    }
}
