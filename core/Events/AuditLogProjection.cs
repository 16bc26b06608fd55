namespace GitOpsKafka.Core.Events;

/// <summary>
/// Groups the audit log by change: its request, the workers that started it, and its outcome. A change that is
/// requested again after its outcome is open again. Immutable.
/// </summary>
public sealed class AuditLogProjection
{
    private AuditLogProjection(ImmutableSortedDictionary<string, ChangeHistory> changes) => Changes = changes;

    /// <summary>The history of each change, by change id.</summary>
    public ImmutableSortedDictionary<string, ChangeHistory> Changes { get; }

    /// <summary>Builds the projection of the events.</summary>
    /// <param name="events">The events of each resource must be in topic order. Resources may be interleaved.</param>
    public static AuditLogProjection Of(IEnumerable<EventEnvelope> events)
    {
        var changes = ImmutableSortedDictionary.CreateBuilder<string, ChangeHistory>(StringComparer.Ordinal);
        var lastRequested = new Dictionary<ResourceKey, string>();
        foreach (var envelope in events)
        {
            if (envelope.Data is PlatformEvent.ChangeRequested request)
            {
                // A change that a worker abandoned is requested again, under a new id if anything has changed since. No
                // worker continues the earlier change, so the new request closes it.
                if (
                    lastRequested.TryGetValue(request.Resource, out var previousId)
                    && previousId != request.ChangeId
                    && changes[previousId] is { LastFailure: not null, Outcome: null } abandoned
                )
                    changes[previousId] = abandoned with { Outcome = envelope };
                lastRequested[request.Resource] = request.ChangeId;
            }

            Add(changes, envelope);

            // A worker that restarts can abandon a change after the next one was requested.
            if (
                envelope.Data is PlatformEvent.ChangeFailed failed
                && lastRequested.TryGetValue(failed.Resource, out var lastId)
                && lastId != failed.ChangeId
                && changes[failed.ChangeId] is { Requested: not null, Outcome: null } replaced
            )
                changes[failed.ChangeId] = replaced with { Outcome = changes[lastId].Requested };
        }

        return new AuditLogProjection(changes.ToImmutable());
    }

    private static void Add(ImmutableSortedDictionary<string, ChangeHistory>.Builder changes, EventEnvelope envelope)
    {
        // Drift does not start a change. The request that may follow it does.
        if (envelope.Data is PlatformEvent.DriftDetected || ChangeHistory.IdOf(envelope.Data) is not { } id)
            return;
        var history = changes.TryGetValue(id, out var existing) ? existing : EmptyHistory(id, envelope.Subject);
        changes[id] = envelope.Data switch
        {
            PlatformEvent.ChangeRequested => history with
            {
                Requested = envelope,
                Blocked = null,
                Progress = KeepIfLater(history.Progress, envelope),
                Outcome = KeepIfLater(history.Outcome, envelope),
                LastFailure = KeepIfLater(history.LastFailure, envelope),
            },
            PlatformEvent.ChangeBlocked => history with { Blocked = envelope },
            // The request of a new leader can precede the outcome that discards the same request of its predecessor.
            PlatformEvent.ChangeStarted => history with
            {
                Started = history.Started.Add(envelope),
                Outcome = history.Outcome?.Data is PlatformEvent.ChangeSuperseded { FormerLeader: not null }
                    ? null
                    : history.Outcome,
            },
            PlatformEvent.ChangeProgressed => history with { Progress = envelope },
            PlatformEvent.ChangeFailed { IsRetried: true } => history with { LastFailure = envelope },
            PlatformEvent.ChangeFailed => history with { LastFailure = envelope, Outcome = envelope },
            // A worker that restarts reads every request after its oldest open one again.
            PlatformEvent.ChangeUnchanged
            or PlatformEvent.ChangeSuperseded when history.Outcome?.Data is PlatformEvent.ChangeApplied => history,
            _ => history with { Outcome = envelope },
        };
    }

    /// <summary>
    /// Returns the event if it happened after the request. Changes of the event cluster do not travel through the
    /// topic, so the events of the worker can reach the topic before the request does.
    /// </summary>
    private static EventEnvelope? KeepIfLater(EventEnvelope? known, EventEnvelope request) =>
        known?.Time > request.Time ? known : null;

    private static ChangeHistory EmptyHistory(string id, ResourceKey resource) =>
        new(id, resource, null, null, [], null, null, null);
}
