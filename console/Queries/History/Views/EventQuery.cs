using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Queries.History.Index;

namespace GitOpsKafka.Queries.History.Views;

/// <summary>One record of the audit log. Immutable.</summary>
/// <param name="Event">Null if the index is incomplete and does not have the record.</param>
public sealed record EventView(EventItem? Event, AuditIndexStatus Index)
{
    /// <summary>The fields that the event requests to change, or that have drifted.</summary>
    public ImmutableArray<FieldChange> Fields { get; init; } = [];

    /// <summary>Null for a limited viewer, because offsets and sequence numbers count the events of others.</summary>
    public EventPosition? Position { get; init; }

    /// <summary>The event as JSON, without secrets; null if this release cannot read it, and so cannot redact it.</summary>
    public string? Json { get; init; }
}

/// <summary>The place of a record in the event topic, and in the chain that it claims. Immutable.</summary>
/// <param name="Link">Null if the record is not an event.</param>
public sealed record EventPosition(int Partition, long Offset, ChainHead? Link);

/// <summary>Shows the details of one event. Thread-safe.</summary>
public sealed class EventQuery(AuditIndex index)
{
    private const int MaxTextLength = 20_000;

    /// <returns>Null if the log has no such event that the viewer may see.</returns>
    public EventView? Run(ViewRequest request)
    {
        var id = request.Route("id");
        if (!ulong.TryParse(id, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var hash))
            return null;
        var status = index.StatusFor(request.Viewer);
        var view = index.Read(store => Find(store, request.Viewer, hash, status));
        return view ?? (status.State == AuditIndexState.Live ? null : new EventView(null, status));
    }

    private static EventView? Find(AuditStore store, Viewer viewer, ulong id, AuditIndexStatus status)
    {
        var number = new EventSearch(store, viewer).NumberOf(id);
        if (number == 0)
            return null;
        var payload = store.ReadPayload(number);
        var view = new EventView(EventItems.Read(store, number, MaxTextLength), status)
        {
            Position = viewer.CanReadEverything
                ? new EventPosition(payload.Partition, payload.Offset, EventCodec.LinkOf(payload.Bytes))
                : null,
        };
        if (store.ReadEvent(number) is not { } envelope)
            return view;
        try
        {
            return view with { Fields = FieldsOf(envelope.Data), Json = RedactedEvent.ToJson(envelope, viewer) };
        }
        catch (Exception failure) when (EventItems.IsInvalidData(failure))
        {
            return view with { Event = view.Event! with { Text = EventItems.InvalidDataText } };
        }
    }

    private static ImmutableArray<FieldChange> FieldsOf(PlatformEvent data)
    {
        IEnumerable<FieldDelta> deltas = data switch
        {
            PlatformEvent.ChangeRequested request => request.Deltas,
            PlatformEvent.DriftDetected drift => EventText.DriftedDeltas(drift),
            _ => [],
        };
        return [.. deltas.Select(ChangeItems.Complete.Format)];
    }
}
