using System.Collections.Immutable;
using GitOpsKafka.Platform.EventClusters;
using GitOpsKafka.Platform.Events;

namespace GitOpsKafka.Queries.Audit;

/// <summary>The decoded events of an audit log. Immutable.</summary>
/// <param name="UnrecognizedRecords">The number of records that this version does not recognize as events.</param>
public sealed record AuditLogContents(ImmutableArray<AuditLogEntry> Entries, int UnrecognizedRecords)
{
    public static async Task<AuditLogContents> ReadAsync(
        IAuditLogSource auditLog,
        DateTimeOffset? since,
        CancellationToken cancellationToken
    )
    {
        var entries = ImmutableArray.CreateBuilder<AuditLogEntry>();
        var unrecognized = 0;
        await foreach (var record in auditLog.ReadAsync(since, cancellationToken))
        {
            if (EventCodec.Decode(record.Bytes) is DecodedEvent.Known known)
                entries.Add(new AuditLogEntry(record, known.Envelope));
            else
                unrecognized++;
        }

        return new AuditLogContents(entries.ToImmutable(), unrecognized);
    }

    /// <summary>Returns the changes that the events describe, oldest first.</summary>
    public IEnumerable<ChangeSummary> Changes() =>
        AuditLogProjection
            .Of(InCausalOrder(Entries).Select(entry => entry.Envelope))
            .Changes.Values.Select(history => new ChangeSummary(history))
            .OrderBy(change => change.Time)
            .ThenBy(change => change.History.ChangeId, StringComparer.Ordinal);

    public IEnumerable<AuditLogEntry> EventsOf(string changeId) =>
        InCausalOrder(
            Entries
                .Where(entry => ChangeHistory.IdOf(entry.Envelope.Data) == changeId)
                .OrderBy(entry => entry.Record.Partition)
                .ThenBy(entry => entry.Record.Offset)
        );

    /// <summary>
    /// Sorts the events of the event cluster by time, and keeps all others in topic order. Requests for the event
    /// cluster reach a worker without the topic, so the worker's spool can deliver an outcome before its request.
    /// </summary>
    private static IEnumerable<AuditLogEntry> InCausalOrder(IEnumerable<AuditLogEntry> entries)
    {
        var byDelivery = entries.ToLookup(entry =>
            entry.Envelope.Subject.Name is EventCluster.Name or EventCluster.ReaderName
        );
        return byDelivery[false].Concat(byDelivery[true].OrderBy(entry => entry.Envelope.Time));
    }
}
