namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>
/// Collects each automatic action of one source when it is requested, and again when it has ended. Not thread-safe.
/// </summary>
internal sealed class ActionCollector(TimeProvider time)
{
    /// <summary>A status keeps old results. An earlier process may not have delivered the recent ones.</summary>
    private readonly DateTimeOffset _earliest = time.GetUtcNow() - TimeSpan.FromMinutes(10);

    private readonly Dictionary<Key, (Commit? Commit, Problem Problem)> _unsent = [];
    private Dictionary<Key, string> _states = [];

    public bool HasUnsent => _unsent.Count > 0;

    public void Update(RevisionProgress progress)
    {
        if (progress.IsPartial)
            return;
        Dictionary<Key, string> states = [];
        foreach (var (resource, action) in progress.Actions)
        {
            if (action.RequestedAt is not { } requestedAt || action.Since < _earliest)
                continue;
            var key = new Key(resource, action.Action, requestedAt);
            var known = _states.GetValueOrDefault(key);
            // The retry of a failed action is not a new request.
            if (known is null || (known != action.State && action.State != nameof(ActionState.Requested)))
            {
                known = action.State;
                var problem = new Problem(ProblemType.Automatic, resource, $"{action.Feature}", action.Describe());
                _unsent[key] = (progress.Commit, problem);
            }

            states[key] = known;
        }

        _states = states;
    }

    /// <summary>Returns the newest state of each action that has changed since the last call.</summary>
    public List<(Commit? Commit, Problem Problem)> TakeUnsent()
    {
        var taken = _unsent.OrderBy(entry => entry.Key.RequestedAt).Select(entry => entry.Value).ToList();
        _unsent.Clear();
        return taken;
    }

    private sealed record Key(ResourceKey Resource, string Action, DateTimeOffset RequestedAt);
}
