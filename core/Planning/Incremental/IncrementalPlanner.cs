using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Planning.Incremental;

/// <summary>
/// Plans one source repeatedly, and returns the same plans as <see cref="Planner"/> does with work in progress. It
/// visits only the resources in the <see cref="PlanScope"/>. For those of an <see cref="ILocallyPlannedKind"/>, it
/// calls the planner only if their own inputs have changed. It finds changes by comparing the immutable inputs, so it
/// relies on no event. Not thread-safe.
/// </summary>
public sealed class IncrementalPlanner
{
    private readonly Dictionary<ResourceKey, PlannedResource> _resources = [];
    private PlanScope? _scope;
    private ResourceKey? _source;

    /// <summary>The number of resources that the last call of <see cref="Plan"/> had to plan.</summary>
    public int PlannedCount { get; private set; }

    /// <summary>Returns all changes for the revision, including the work in progress.</summary>
    /// <exception cref="ArgumentException">The revision has errors.</exception>
    public Plan Plan(Revision revision, ObservedState observed, PlanPolicy policy)
    {
        Planner.ThrowIfInvalid(revision);
        if (revision.Commit.Source != _source || _scope?.CanUpdateTo(observed) != true)
            Clear();
        _source = revision.Commit.Source;
        PlannedCount = 0;

        // If planning throws, the next plan must not take the resources of this one for settled.
        var scope = _scope ?? new PlanScope();
        _scope = null;
        var inventory = scope.Update(revision, observed);
        foreach (var key in scope.Changed)
            _resources.Remove(key);
        var plan = Planner.Assemble(revision, observed, policy, includeInProgress: true, inventory, desired =>
        {
            var change = PlanResource(desired, revision.Commit, observed);
            if (change is not null || !PlanScope.Tracks(ResourceKinds.Get(desired.Key.Kind)))
                scope.Keep(desired.Key);
            return change;
        });
        foreach (var change in plan.Changes)
            scope.Keep(change.Key);
        _scope = scope;
        return plan;
    }

    /// <summary>Discards all results, so that the next plan reuses nothing.</summary>
    public void Clear()
    {
        _resources.Clear();
        _scope = null;
    }

    private Change? PlanResource(DesiredResource desired, Commit commit, ObservedState observed)
    {
        if (!_resources.TryGetValue(desired.Key, out var resource) || !ReferenceEquals(resource.Desired, desired))
            _resources[desired.Key] = resource = new PlannedResource(desired);
        resource.Update(observed);
        if (resource.TryGetResult(commit, out var change))
            return change;
        PlannedCount++;
        change = Planner.PlanResource(desired, commit, observed, includeInProgress: true);
        resource.SetResult(change);
        return change;
    }
}
