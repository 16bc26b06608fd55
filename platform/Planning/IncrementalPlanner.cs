using GitOpsKafka.Platform.Kinds;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Planning;

/// <summary>
/// Plans one source repeatedly, and returns the same plans as <see cref="Planner"/> does with work in progress. It
/// stores the result for each resource of an <see cref="ILocallyPlannedKind"/> with its inputs, and calls the planner
/// again only if an input has changed. It finds such changes by comparing the immutable inputs, so it relies on no
/// event. Not thread-safe.
/// </summary>
public sealed class IncrementalPlanner
{
    private readonly Dictionary<DesiredResource, PlannedResource> _resources = new(ReferenceEqualityComparer.Instance);
    private ObservedState _observed = ObservedState.Unknown;
    private ResourceKey? _source;
    private long _pass;

    /// <summary>The number of resources that the last call of <see cref="Plan"/> had to plan.</summary>
    public int PlannedCount { get; private set; }

    /// <summary>Returns all changes for the revision, including the work in progress.</summary>
    /// <exception cref="ArgumentException">The revision has errors.</exception>
    public Plan Plan(Revision revision, ObservedState observed, PlanPolicy policy)
    {
        Planner.ThrowIfInvalid(revision);
        if (revision.Commit.Source != _source)
            Clear();
        _source = revision.Commit.Source;
        if (!observed.IsSameSnapshot(_observed))
            _observed = observed;
        _pass++;
        PlannedCount = 0;
        var plan = Planner.Assemble(
            revision,
            observed,
            policy,
            includeInProgress: true,
            TakeInventory(revision),
            desired => PlanResource(desired, revision.Commit)
        );
        foreach (var (desired, resource) in _resources)
        {
            if (resource.LastPass != _pass)
                _resources.Remove(desired);
        }

        return plan;
    }

    /// <summary>Discards all results, so that the next plan reuses nothing.</summary>
    public void Clear() => _resources.Clear();

    /// <summary>Equals <see cref="LiveInventory.Of"/>, but scans a kind only if the revision lacks some of it.</summary>
    private LiveInventory TakeInventory(Revision revision)
    {
        var blocks = new List<ReportedBlock>();
        var liveInRevision = new int[ResourceKinds.All.Length];
        foreach (var (_, desired) in revision.Resources)
        {
            var resource = Track(desired);
            if (resource.IsLive)
                liveInRevision[resource.KindRank]++;
            if (resource.Block is { } block)
                blocks.Add(block);
        }

        var notInRevision = new List<KubeObject>();
        foreach (var (rank, kind) in ResourceKinds.All.Index())
        {
            var live = _observed.OfType(kind.Type);
            if (live.Count > liveInRevision[rank])
                notInRevision.AddRange(LiveInventory.ExceptRevision(live.Values, revision));
        }

        blocks.AddRange(notInRevision.Select(ReportedBlock.Of).OfType<ReportedBlock>());
        return new LiveInventory(notInRevision, blocks);
    }

    private Change? PlanResource(DesiredResource desired, Commit commit)
    {
        var resource = Track(desired);
        if (resource.TryGetResult(commit, out var change))
            return change;
        PlannedCount++;
        change = Planner.PlanResource(desired, commit, _observed, includeInProgress: true);
        resource.SetResult(change);
        return change;
    }

    private PlannedResource Track(DesiredResource desired)
    {
        if (!_resources.TryGetValue(desired, out var resource))
            _resources[desired] = resource = new PlannedResource(desired);
        resource.LastPass = _pass;
        resource.Update(_observed);
        return resource;
    }
}
