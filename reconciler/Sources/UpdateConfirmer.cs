using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Reconciler.Loop;

namespace GitOpsKafka.Reconciler.Sources;

/// <summary>The reconciler's part of the <see cref="UpdateConfirmation"/> for one source. Not thread-safe.</summary>
internal sealed class UpdateConfirmer
{
    /// <summary>For each token, the first poll that starts after the token was seen.</summary>
    private Dictionary<string, long> _requiredPolls = [];

    /// <summary>Takes the next step without waiting. Call it after each poll and each pass.</summary>
    /// <returns>The confirmed tokens, separated by spaces; null if there are none.</returns>
    public string? Advance(RevisionTracker tracker, PlannedRevision? planned, WatchCaches caches)
    {
        if (planned is null)
            return null;
        var parentTokens = ResourceKinds
            .All.Where(kind => !Dependencies.IsAppliedInParent(kind.Name))
            .SelectMany(kind => caches.Of(kind.Type).Snapshot.Values)
            .Select(live => UpdateConfirmation.TokenOf(live, planned.Revision, planned.Plan));
        var deletionTokens =
            from change in planned.Plan.Changes
            where change.Operation == ChangeOperation.Delete
            let key = ResourceKinds.ObjectOf(change.Key)
            select UpdateConfirmation.TokenOfDeletion(change, caches.Of(key.Type).Snapshot.GetValueOrDefault(key));
        _requiredPolls = planned
            .Plan.Changes.Select(UpdateConfirmation.TokenOf)
            .Concat(parentTokens)
            .Concat(deletionTokens)
            .OfType<string>()
            .Distinct(StringComparer.Ordinal)
            .ToDictionary(
                token => token,
                token => _requiredPolls.TryGetValue(token, out var poll) ? poll : tracker.RequestPoll(),
                StringComparer.Ordinal
            );

        // The count is read first, so that the head is at least as new as that poll.
        var completed = tracker.CompletedPolls;
        if (tracker.LastError is not null || !ReferenceEquals(tracker.Current, planned.Revision))
            return null;
        var confirmed = _requiredPolls.Where(entry => entry.Value <= completed).Select(entry => entry.Key).ToList();
        return confirmed.Count == 0 ? null : string.Join(' ', confirmed);
    }
}
