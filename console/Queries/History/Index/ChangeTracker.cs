namespace GitOpsKafka.Queries.History.Index;

/// <summary>
/// Derives the state of each change from its events. It follows the rules of
/// <see cref="AuditLogProjection"/>, which keeps whole events and would not fit in memory. A test
/// compares the two. Not thread-safe.
/// </summary>
internal sealed class ChangeTracker(ChunkedList<EventRow> events, ChunkedList<ChangeRow> changes)
{
    /// <summary>The change of each resource that was requested last.</summary>
    private readonly Dictionary<int, int> _lastRequested = [];

    /// <summary>The change of each resource that is blocked now.</summary>
    private readonly Dictionary<int, int> _blocked = [];

    /// <summary>The resources whose delayed deletion is canceled. A new reconciler reports its block again.</summary>
    private readonly HashSet<int> _canceled = [];

    /// <param name="number">The number of the event that was just added.</param>
    public void Apply(int number)
    {
        var row = events[number];
        if (row.Role == EventRole.DeletionCanceled)
            CancelDelay(row.Resource);
        else if (row.Role is EventRole.Requested or EventRole.Unblocked or EventRole.Restored)
            _canceled.Remove(row.Resource);
        if (row.Role is EventRole.Requested or EventRole.Blocked or EventRole.Delayed)
            ContinueDelay(row);
        if (
            row.Role
            is EventRole.Requested
                or EventRole.Blocked
                or EventRole.Delayed
                or EventRole.Unblocked
                or EventRole.Restored
        )
            EndBlock(row.Resource);
        if (row.Change == 0 || row.Role == EventRole.Other)
            return;
        if (row.Role == EventRole.Requested)
            ClosePreviousRequest(row, number);

        ref var change = ref changes[row.Change];
        if (change.First == 0)
            change.First = number;
        Update(ref change, row, number);
        change.State = StateOf(change);
    }

    /// <summary>Ends the blocks of the changes that match, and returns whether there were any.</summary>
    public bool EndBlocks(Func<ChangeRow, bool> hasEnded)
    {
        var ended = _blocked.Where(entry => hasEnded(changes[entry.Value])).ToList();
        foreach (var (resource, _) in ended)
            EndBlock(resource);
        return ended.Count > 0;
    }

    private void Update(ref ChangeRow change, in EventRow row, int number)
    {
        switch (row.Role)
        {
            case EventRole.Requested:
                // The same drift in Kafka has the same id each time that it occurs.
                if (change.Outcome != 0)
                    change.FirstStart = KeepIfLater(change.FirstStart, row);
                change.Requested = number;
                change.Blocked = 0;
                change.IsContinued = false;
                change.IsObsolete = false;
                change.Progress = KeepIfLater(change.Progress, row);
                change.Outcome = KeepIfLater(change.Outcome, row);
                change.LastFailure = KeepIfLater(change.LastFailure, row);
                break;
            case EventRole.Blocked or EventRole.Delayed:
                change.Blocked = number;
                change.IsContinued = false;
                change.IsObsolete = false;
                _blocked[row.Resource] = row.Change;
                break;
            case EventRole.Started:
                if (change.FirstStart == 0)
                    change.FirstStart = number;
                // The request of a new leader can precede the outcome that discards the request of its predecessor.
                if (events[change.Outcome].Role == EventRole.Fenced)
                    change.Outcome = 0;
                break;
            case EventRole.Progressed:
                change.Progress = number;
                break;
            case EventRole.FailedAndRetried:
                change.LastFailure = number;
                // A worker that restarts can abandon a change after the next one was requested.
                if (
                    change is { Requested: not 0, Outcome: 0 }
                    && _lastRequested.TryGetValue(row.Resource, out var last)
                    && last != row.Change
                )
                    change.Outcome = changes[last].Requested;
                break;
            case EventRole.Failed:
                change.LastFailure = number;
                change.Outcome = number;
                break;
            case EventRole.Unchanged
            or EventRole.Superseded
            or EventRole.Fenced when events[change.Outcome].Role == EventRole.Applied:
                break;
            default:
                change.Outcome = number;
                break;
        }
    }

    /// <summary>No worker continues a failed change after a request with a new id, so that request closes it.</summary>
    private void ClosePreviousRequest(in EventRow request, int number)
    {
        if (_lastRequested.TryGetValue(request.Resource, out var last) && last != request.Change)
        {
            ref var previous = ref changes[last];
            if (previous.LastFailure != 0 && previous.Outcome == 0)
                previous.Outcome = number;
            previous.State = StateOf(previous);
            previous.IsObsolete |= previous.State == ChangeState.Failed && previous.Commit == request.Commit;
        }

        _lastRequested[request.Resource] = request.Change;
    }

    private void CancelDelay(int resource)
    {
        _canceled.Add(resource);
        // A cancellation can also stop a deletion that was already requested.
        if (_blocked.TryGetValue(resource, out var number) || _lastRequested.TryGetValue(resource, out number))
            changes[number].State = StateOf(changes[number]);
    }

    /// <summary>The request of a deletion gets another id than its delay had, but both are one change.</summary>
    private void ContinueDelay(in EventRow next)
    {
        if (_blocked.TryGetValue(next.Resource, out var number) && number != next.Change)
        {
            ref var delayed = ref changes[number];
            delayed.IsContinued =
                delayed.State is ChangeState.Delayed or ChangeState.Canceled && delayed.Commit == next.Commit;
        }
    }

    private void EndBlock(int resource)
    {
        if (!_blocked.Remove(resource, out var number) || !ChangeStates.Held.Contains(changes[number].State))
            return;
        changes[number].IsObsolete = true;
        changes[number].State = ChangeState.Withdrawn;
    }

    /// <summary>The worker's events for the event cluster can reach the topic before their request does.</summary>
    private int KeepIfLater(int known, in EventRow request) => events[known].Ticks > request.Ticks ? known : 0;

    private ChangeState StateOf(ChangeRow change) =>
        events[change.Outcome].Role switch
        {
            EventRole.Applied or EventRole.Restored => ChangeState.Applied,
            EventRole.Failed => ChangeState.Failed,
            EventRole.Unchanged => ChangeState.Unchanged,
            EventRole.Superseded when _canceled.Contains(change.Resource) => ChangeState.Canceled,
            EventRole.Superseded or EventRole.Fenced or EventRole.Requested => ChangeState.Superseded,
            _ when change is { Requested: 0, Blocked: not 0, IsObsolete: true } => ChangeState.Withdrawn,
            _ when change.Requested == 0 && events[change.Blocked].Role == EventRole.Delayed => _canceled.Contains(
                change.Resource
            )
                ? ChangeState.Canceled
                : ChangeState.Delayed,
            _ when change is { Requested: 0, Blocked: not 0 } => ChangeState.Blocked,
            _ when change.LastFailure != 0 => ChangeState.Retrying,
            _ when change.FirstStart != 0 || change.Progress != 0 => ChangeState.Running,
            _ => ChangeState.Pending,
        };
}
