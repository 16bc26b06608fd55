using GitOpsKafka.Queries.Lists;

namespace GitOpsKafka.Queries.History.Views;

/// <summary>One page of changes, newest first. Immutable.</summary>
/// <param name="Resource">The resource to which the list is limited; null for all resources.</param>
/// <param name="Namespaces">The options of the namespace filter.</param>
public sealed record ChangeListView(
    PagedList<ChangeItem> Changes,
    ResourceKey? Resource,
    ImmutableArray<string> Namespaces,
    AuditIndexStatus Index
);

/// <summary>Lists changes of every cause. Thread-safe.</summary>
public sealed class ChangeListQuery(AuditIndex index)
{
    private const string OpenStates = "in-progress";

    /// <summary>The values of the state filter.</summary>
    public static ImmutableArray<string> StateNames { get; } = [OpenStates, .. QueryParameters.NamesOf<ChangeState>()];

    /// <summary>The values of the cause filter.</summary>
    public static ImmutableArray<string> Causes { get; } = ["commit", "kubectl", "drift", "automatic"];

    public ChangeListView Run(ViewRequest request)
    {
        var viewer = request.Viewer;
        var status = index.StatusFor(viewer);
        var filter = new ChangeFilter
        {
            Text = request.List.Search,
            Namespace = request.List.Namespace,
            Resource = QueryParameters.ParseResource(request, "resource"),
            States = ParseStates(request),
            Cause = request.Choice("cause", Causes),
            Field = request.Query("field"),
        };
        var changes = QueryParameters.PageOf(request.List, (skip, take) => index.Changes(viewer, filter, skip, take));
        return new ChangeListView(changes, filter.Resource, index.NamespacesFor(viewer), status);
    }

    internal static ImmutableArray<ChangeState> ParseStates(ViewRequest request)
    {
        if (request.Query("state") == "open")
            return ChangeStates.Open;
        return request.Choice("state", StateNames) switch
        {
            null => [],
            OpenStates => ChangeStates.Open,
            var name => [QueryParameters.MemberOf<ChangeState>(name)],
        };
    }
}
