using GitOpsKafka.Queries.Diagnosis;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.History.Views;
using GitOpsKafka.Queries.Lists;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Overview;

/// <summary>Lists the resources that need attention, and recent drift. Thread-safe.</summary>
public sealed class AttentionQuery(AttentionScanner scanner, AuditIndex audit, TimeProvider time)
{
    private const int PageSize = 25;
    private const int MaxRevertedChanges = 10;
    private const int MaxUndeclaredChanges = 10;
    private const int MaxInProgress = 10;

    private static readonly AttentionType[] ProblemTypes =
    [
        .. Enum.GetValues<AttentionType>().Where(type => type != AttentionType.InProgress),
    ];

    /// <exception cref="InvalidQueryException">The type is unknown.</exception>
    public AttentionView Run(ViewRequest request)
    {
        var viewer = request.Viewer;
        var list = request.List;
        var type = request.Choice("type", Array.ConvertAll(ProblemTypes, QueryParameters.NameOf));
        var (all, problems) = scanner.Scan(viewer);
        var items = all.FindAll(item => item.Type != AttentionType.InProgress);
        var matching = items.FindAll(item =>
            (type is null || QueryParameters.NameOf(item.Type) == type) && Matches(item)
        );
        var inProgress = all.FindAll(item => item.Type == AttentionType.InProgress && Matches(item));
        var reverted = new ChangeFilter
        {
            Cause = "drift",
            States = [ChangeState.Applied],
            From = time.GetUtcNow() - TimeSpan.FromDays(1),
            Namespace = list.Namespace,
            Text = list.Search,
        };
        var undeclared = new EventFilter
        {
            IsUndeclaredOnly = true,
            From = reverted.From,
            Namespace = list.Namespace,
            Text = list.Search,
        };
        return new AttentionView(
            (list with { PageSize = PageSize }).PageOf(matching),
            [.. ProblemTypes.Select(each => new AttentionCount(each, items.Count(item => item.Type == each)))],
            ResourceFacets.ValuesOf(items.Select(item => item.Resource.Namespace)),
            new Slice<AttentionItem>([.. inProgress.Take(MaxInProgress)], inProgress.Count),
            audit.Changes(viewer, reverted, 0, MaxRevertedChanges),
            audit.Events(viewer, undeclared, 0, MaxUndeclaredChanges),
            problems
        );

        bool Matches(AttentionItem item) =>
            list.MatchesNamespace(item.Resource.Namespace)
            && list.MatchesSearch(item.Resource.Name, item.Resource.Kind, item.Findings[0].Reason);
    }
}

/// <summary>The page "Needs attention". Immutable.</summary>
/// <param name="Counts">The number of resources of each type, before any filter.</param>
/// <param name="InProgress">The resources whose state a start or a running change explains.</param>
/// <param name="RevertedDrift">The changes that reverted drift in the last 24 hours, newest first.</param>
/// <param name="UndeclaredChanges">The undeclared changes on external servers in that time, newest first.</param>
public sealed record AttentionView(
    PagedList<AttentionItem> Resources,
    ImmutableArray<AttentionCount> Counts,
    ImmutableArray<string> Namespaces,
    Slice<AttentionItem> InProgress,
    Slice<ChangeItem> RevertedDrift,
    Slice<EventItem> UndeclaredChanges,
    ImmutableArray<DataSourceProblem> Problems
);

public sealed record AttentionCount(AttentionType Type, int Count);
