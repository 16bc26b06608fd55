using GitOpsKafka.Queries.Lists;

namespace GitOpsKafka.Queries.History.Views;

/// <summary>One page of commits, newest first. Immutable.</summary>
/// <param name="Namespaces">The options of the namespace filter.</param>
public sealed record CommitListView(
    PagedList<CommitItem> Commits,
    ImmutableArray<string> Namespaces,
    AuditIndexStatus Index
);

/// <summary>Lists the commits that the reconcilers have read. Thread-safe.</summary>
public sealed class CommitListQuery(AuditIndex index)
{
    public CommitListView Run(ViewRequest request)
    {
        var viewer = request.Viewer;
        var state = request.Choice("state", [.. QueryParameters.NamesOf<CommitState>()]);
        var status = index.StatusFor(viewer);
        var filter = new CommitFilter
        {
            Text = request.List.Search,
            Namespace = request.List.Namespace,
            State = state is null ? null : QueryParameters.MemberOf<CommitState>(state),
            Source = QueryParameters.ParseResource(request, "source"),
        };
        var commits = QueryParameters.PageOf(request.List, (skip, take) => index.Commits(viewer, filter, skip, take));
        return new CommitListView(commits, index.NamespacesFor(viewer), status);
    }
}
