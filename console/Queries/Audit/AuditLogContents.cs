using GitOpsKafka.Core.EventClusters;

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

    /// <summary>
    /// Adds the earlier events of the changes whose request precedes the entries. It reads the whole log, but only if
    /// there is such a change.
    /// </summary>
    /// <param name="isSelected">Returns whether the caller needs a change.</param>
    public async Task<AuditLogContents> WithRequestsAsync(
        IAuditLogSource auditLog,
        Func<ChangeSummary, bool> isSelected,
        CancellationToken cancellationToken
    )
    {
        var incomplete = Changes()
            .Where(change => change.Operation is null && isSelected(change))
            .Select(change => change.History.ChangeId)
            .ToHashSet(StringComparer.Ordinal);
        if (incomplete.Count == 0 || !auditLog.CanReadAgain)
            return this;

        var entries = Entries.Where(entry => !IsOfIncompleteChange(entry.Envelope)).ToList();
        await foreach (var record in auditLog.ReadAsync(null, cancellationToken))
        {
            if (EventCodec.Decode(record.Bytes) is DecodedEvent.Known known && IsOfIncompleteChange(known.Envelope))
                entries.Add(new AuditLogEntry(record, known.Envelope));
        }

        // A request supersedes the earlier change of its resource, so the order of the topic must be restored.
        return this with
        {
            Entries = [.. entries.OrderBy(entry => entry.Record.Partition).ThenBy(entry => entry.Record.Offset)],
        };

        bool IsOfIncompleteChange(EventEnvelope envelope) =>
            ChangeHistory.IdOf(envelope.Data) is { } id && incomplete.Contains(id);
    }

    /// <summary>Returns the changes that the events describe, oldest first.</summary>
    public IEnumerable<ChangeSummary> Changes()
    {
        var events = InCausalOrder(Entries).Select(entry => entry.Envelope).ToList();
        var decisions = events
            .Where(envelope =>
                envelope.Data
                    is PlatformEvent.ChangeRequested
                        or PlatformEvent.ChangeBlocked
                        or PlatformEvent.ChangeUnblocked
                || DelayedDeletionOperation.IsCanceledBy(envelope.Data)
            )
            .OrderBy(envelope => envelope.Time)
            .ToLookup(envelope => envelope.Subject);
        var revisions = events.FindAll(envelope => envelope.Data is PlatformEvent.RevisionObserved);
        var deletions = OutsideDeletion.ByChange(events);
        return AuditLogProjection
            .Of(events)
            .Changes.Values.Select(history => EndBlock(history, decisions[history.Resource]))
            .Select(history => new ChangeSummary(EndCreation(history, revisions))
            {
                Deletion = deletions.GetValueOrDefault(history.ChangeId),
            })
            .OrderBy(change => change.Time)
            .ThenBy(change => change.History.ChangeId, StringComparer.Ordinal);
    }

    public IEnumerable<AuditLogEntry> EventsOf(string changeId) =>
        InCausalOrder(
            Entries
                .Where(entry => ChangeHistory.IdOf(entry.Envelope.Data) == changeId)
                .OrderBy(entry => entry.Record.Partition)
                .ThenBy(entry => entry.Record.Offset)
        );

    /// <summary>
    /// Ends a change that was only blocked. No worker reports an outcome for it, so the reconciler's next decision
    /// about the resource is the outcome: another change, or the end of the block.
    /// </summary>
    private static ChangeHistory EndBlock(ChangeHistory history, IEnumerable<EventEnvelope> decisions)
    {
        if (history is not { Requested: null, Outcome: null, Blocked.Data: PlatformEvent.ChangeBlocked block })
            return history;
        var later = decisions
            .SkipWhile(decision => !ReferenceEquals(decision, history.Blocked))
            .Skip(1)
            .Take(2)
            .ToList();
        // A block also ends when its change is allowed, which can give the change another id.
        var isAllowed =
            later is [{ Data: PlatformEvent.ChangeUnblocked }, { Data: PlatformEvent.ChangeRequested request }]
            && request.Operation == block.Operation;
        return history with { Outcome = later.ElementAtOrDefault(isAllowed ? 1 : 0) };
    }

    /// <summary>
    /// Ends a blocked creation that was reverted while no reconciler ran. The next reconciler does not know the block,
    /// but it reports what its revision still creates.
    /// </summary>
    private static ChangeHistory EndCreation(ChangeHistory history, List<EventEnvelope> revisions)
    {
        if (
            history is not { Requested: null, Outcome: null, Blocked: { } blocked }
            || blocked.Data is not PlatformEvent.ChangeBlocked { Operation: ChangeOperation.Create } block
        )
            return history;
        var revert = revisions.Find(revision =>
            revision.Time > blocked.Time
            && revision.Subject == block.Cause.Commit.Source
            && revision.Data is PlatformEvent.RevisionObserved { Creations: { } creations }
            && !creations.Contains(history.Resource.ToString())
        );
        return history with { Outcome = revert };
    }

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
