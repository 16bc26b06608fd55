using GitOpsKafka.Core.Planning.Incremental;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Computes plans and caches the last one. Planning is pure, so the same revision and snapshots yield the same plan,
/// and a pass in which nothing changed costs almost nothing. Otherwise only the resources with a changed input are
/// planned again. Not thread-safe.
/// </summary>
internal sealed class PlanCache(PlanPolicy policy)
{
    private readonly IncrementalPlanner _planner = new();
    private readonly RequestedDeletions _deletions = new();
    private Revision? _revision;
    private ObservedState _observed = ObservedState.Unknown;
    private Plan? _plan;

    public Plan GetPlan(Revision revision, ObservedState observed)
    {
        if (_plan is { } cached && ReferenceEquals(revision, _revision) && observed.IsSameSnapshot(_observed))
            return cached;
        var plan = _planner.Plan(revision, _deletions.ApplyTo(observed), policy);
        (_revision, _observed, _plan) = (revision, observed, plan);
        return plan;
    }

    /// <summary>Discards all results, so that the next plan reuses nothing.</summary>
    public void Clear()
    {
        _planner.Clear();
        _plan = null;
    }

    /// <summary>Records the changes that were requested from a plan. The next plan depends on them.</summary>
    public void RecordRequested(IReadOnlyCollection<Change> requested)
    {
        if (requested.Count == 0)
            return;
        _deletions.Record(requested);
        _plan = null;
    }
}
