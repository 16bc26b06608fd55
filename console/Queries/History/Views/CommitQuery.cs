using GitOpsKafka.Queries.History.Index;
using GitOpsKafka.Queries.Lists;

namespace GitOpsKafka.Queries.History.Views;

/// <summary>One commit and a page of its changes. Immutable.</summary>
/// <param name="Sha">The full hash if the commit is known, and otherwise the requested text.</param>
public sealed record CommitView(string Sha, AuditIndexStatus Index)
{
    /// <summary>
    /// The result over all sources. Null if the commit has not arrived, is hidden from the viewer, or is ambiguous.
    /// </summary>
    public CommitItem? Commit { get; init; }

    /// <summary>The commit as each source that tracks it has read it.</summary>
    public ImmutableArray<CommitDetails> Sources { get; init; } = [];

    /// <summary>The commits that match an ambiguous prefix.</summary>
    public ImmutableArray<CommitItem> Candidates { get; init; } = [];

    /// <summary>The changes that need attention come first.</summary>
    public PagedList<ChangeItem>? Changes { get; init; }

    /// <summary>The change during which the most probes failed; null if the canary measured nothing.</summary>
    public ChangeItem? WorstForClients { get; init; }
}

/// <summary>Shows what a commit has changed. Thread-safe.</summary>
public sealed class CommitQuery(AuditIndex index)
{
    private const int MaxSources = 200;

    /// <summary>
    /// Returns a view even for an unknown commit, because a commit status can link to it before its event has arrived.
    /// </summary>
    /// <param name="request">Its parameter <c>sha</c> is a hash or a prefix of it.</param>
    public CommitView Run(ViewRequest request)
    {
        var viewer = request.Viewer;
        var sha = request.Route("sha");
        QueryParameters.RequireHash(sha, "commit hash");
        var states = ChangeListQuery.ParseStates(request);
        var view = new CommitView(sha, index.StatusFor(viewer));
        var sources = index.Read(store => new CommitSearch(store, viewer).FindDetails(sha, MaxSources));
        var commits = sources.Select(source => source.Commit).DistinctBy(commit => commit.Sha).ToImmutableArray();
        if (commits.Length != 1)
            return view with { Candidates = commits };

        var all = new ChangeFilter { Commit = commits[0].Sha, IsSortedByAttention = true };
        var filter = all with { Text = request.List.Search, Namespace = request.List.Namespace, States = states };
        return view with
        {
            Sha = commits[0].Sha,
            Commit = Merge([.. sources.Select(source => source.Commit)]),
            Sources = sources,
            Changes = QueryParameters.PageOf(request.List, (skip, take) => index.Changes(viewer, filter, skip, take)),
            WorstForClients = index.Read(store => new ChangeSearch(store, viewer).FindWorstForClients(all)),
        };
    }

    private static CommitItem Merge(List<CommitItem> sources)
    {
        if (sources.Count == 1)
            return sources[0];
        var counts = sources
            .SelectMany(source => source.Counts)
            .GroupBy(count => count.State)
            .Select(group => new StateCount(group.Key, group.Sum(count => count.Count)))
            .OrderBy(count => count.State);
        var isInProgress = sources.Exists(source => source.State == CommitState.InProgress);
        return sources[0] with
        {
            Source = null,
            State = sources.Min(source => source.State),
            ReceivedAt = sources.Min(source => source.ReceivedAt),
            EndedAt = isInProgress ? null : sources.Max(source => source.EndedAt),
            Counts = [.. counts],
            Plan = new PlanCounts(
                sources.Sum(source => source.Plan.Create),
                sources.Sum(source => source.Plan.Update),
                sources.Sum(source => source.Plan.Delete),
                sources.Sum(source => source.Plan.Restart),
                sources.Sum(source => source.Plan.DataLoss)
            ),
        };
    }
}
