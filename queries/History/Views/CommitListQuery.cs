using System.Collections.Immutable;
using GitOpsKafka.Queries.Access;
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
    /// <param name="state">The name of a <see cref="CommitState"/>.</param>
    /// <param name="source">The key of a source.</param>
    public CommitListView Run(Viewer viewer, ListRequest list, string? state, string? source)
    {
        var status = index.StatusFor(viewer);
        var filter = new CommitFilter
        {
            Text = list.Search,
            Namespace = list.Namespace,
            State = QueryParameters.ParseEnum<CommitState>(nameof(state), state),
            Source = QueryParameters.ParseResource(nameof(source), source),
        };
        var commits = QueryParameters.PageOf(list, (skip, take) => index.Commits(viewer, filter, skip, take));
        return new CommitListView(commits, index.NamespacesFor(viewer), status);
    }
}
