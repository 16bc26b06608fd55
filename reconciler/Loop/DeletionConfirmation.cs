namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Polls every source again before one of them requests a deletion. Each source polls on its own schedule, so a
/// manifest that one commit moves between two sources is at first missing from both. Not thread-safe.
/// </summary>
internal sealed class DeletionConfirmation(RevisionTracker own)
{
    private Dictionary<RevisionTracker, long>? _awaitedPolls;
    private Dictionary<RevisionTracker, Revision?> _headsBefore = [];
    private Revision? _revision;

    public static bool IsNeededFor(Change change) => change is { Blocked: null, Operation: ChangeOperation.Delete };

    /// <summary>
    /// Returns whether all sources have completed the requested polls, and ends the request if so. Call it before the
    /// state for a plan is read, so that the plan includes their results.
    /// </summary>
    /// <returns>The revision whose deletions are confirmed; null if there is none, or a head has moved.</returns>
    public Revision? TakeConfirmed()
    {
        if (_awaitedPolls is not { } awaited)
            return null;
        // A source that is failing blocks the deletions that concern it, and its timeouts must not delay the others.
        var healthy = own.Sources.All.Where(source => source.LastError is null);
        if (healthy.Any(source => source.CompletedPolls < awaited.GetValueOrDefault(source)))
            return null;
        _awaitedPolls = null;
        // The polls are not simultaneous. Only heads that two rounds have read are known to have existed together.
        return _headsBefore.All(head => ReferenceEquals(head.Key.Current, head.Value)) ? _revision : null;
    }

    /// <summary>Requests the polls for the deletions of a revision, unless they are already in progress.</summary>
    public void Request(Revision revision)
    {
        if (_awaitedPolls is not null && ReferenceEquals(revision, _revision))
            return;
        _revision = revision;
        _headsBefore = own.Sources.All.ToDictionary(source => source, source => source.Current);
        _awaitedPolls = own.Sources.All.ToDictionary(source => source, source => source.RequestPoll());
    }
}
