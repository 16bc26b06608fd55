using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Output;

/// <summary>The JSON and YAML form of a change in the audit log. The property names are a stable interface.</summary>
internal static class ChangeDocument
{
    /// <param name="events">Null in the output of <c>audit list</c>.</param>
    public static object Of(ChangeSummary change, IEnumerable<AuditLogEntry>? events = null) =>
        new
        {
            changeId = change.History.ChangeId,
            resource = change.History.Resource,
            time = change.Time,
            operation = change.Operation,
            cause = change.Cause,
            // One of applied, failed, superseded, unchanged, blocked, withdrawn, retrying and open.
            outcome = change.Outcome,
            remark = change.Remark,
            durationMs = change.Duration?.TotalMilliseconds,
            deltas = change.Deltas,
            effects = change.Effects,
            events = events?.Select(OfEvent),
            // What the canary measured during the change. Absent if that is unknown.
            clients = change.Clients,
            // The warnings of the rules for an update from Git. Absent if there are none.
            warnings = change.Warnings.IsEmpty ? null : change.Warnings.ToList(),
            // The reasons for which the webhook denies an update from Git. Absent if there are none.
            denials = change.Denials.IsEmpty ? null : change.Denials.ToList(),
            // The deletion outside Git that caused the change. Absent if it has another cause.
            deletion = change.Deletion,
        };

    /// <summary>Returns the position of an event, and the event exactly as it was published.</summary>
    public static object OfEvent(AuditLogEntry entry) =>
        new
        {
            partition = entry.Record.Partition,
            offset = entry.Record.Offset,
            @event = JsonElement.Parse(entry.Record.Bytes.Span),
        };
}
