using GitOpsKafka.Reconciler.Loop;

namespace GitOpsKafka.Reconciler.Sources;

/// <summary>The reconciler's part of the <see cref="UpdateConfirmation"/> for one source. Not thread-safe.</summary>
/// <param name="answersWithEvents">Selects the tokens that need an event, or those for the status.</param>
internal sealed class UpdateConfirmer(bool answersWithEvents)
{
    /// <summary>For each token, the first poll that starts after the token was seen.</summary>
    private Dictionary<PlatformEvent.ChangeConfirmed, long> _requiredPolls = [];

    /// <summary>Takes the next step without waiting. Call it after each requested poll and each pass.</summary>
    /// <returns>The confirmations that workers are waiting for.</returns>
    public List<PlatformEvent.ChangeConfirmed> Advance(
        RevisionTracker tracker,
        PlannedRevision? planned,
        ObservedState observed
    )
    {
        if (planned is null)
            return [];
        _requiredPolls = UpdateConfirmation
            .FindAwaited(planned.Revision, planned.Plan, observed)
            .Where(answer => UpdateConfirmation.NeedsEvent(answer.Token) == answersWithEvents)
            .Distinct()
            .ToDictionary(
                answer => answer,
                answer => _requiredPolls.TryGetValue(answer, out var poll) ? poll : tracker.RequestPoll()
            );

        // The count is read first, so that the head is at least as new as that poll.
        var completed = tracker.CompletedPolls;
        if (tracker.LastError is not null || !ReferenceEquals(tracker.Current, planned.Revision))
            return [];
        return [.. _requiredPolls.Where(entry => entry.Value <= completed).Select(entry => entry.Key)];
    }
}
