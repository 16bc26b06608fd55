using System.Collections.Immutable;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Queries.Access;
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

    public ChangeListView Run(
        Viewer viewer,
        ListRequest list,
        string? resource,
        string? state,
        string? cause,
        string? field = null
    )
    {
        if (cause is not null && !Causes.Contains(cause, StringComparer.Ordinal))
            throw QueryParameters.NotOneOf(nameof(cause), cause, Causes);
        var status = index.StatusFor(viewer);
        var filter = new ChangeFilter
        {
            Text = list.Search,
            Namespace = list.Namespace,
            Resource = QueryParameters.ParseResource(nameof(resource), resource),
            States = ParseStates(state),
            Cause = cause,
            Field = field,
        };
        var changes = QueryParameters.PageOf(list, (skip, take) => index.Changes(viewer, filter, skip, take));
        return new ChangeListView(changes, filter.Resource, index.NamespacesFor(viewer), status);
    }

    internal static ImmutableArray<ChangeState> ParseStates(string? state)
    {
        if (state is OpenStates or "open")
            return ChangeStates.Open;
        return QueryParameters.ParseEnum<ChangeState>(nameof(state), state, OpenStates) is { } one ? [one] : [];
    }
}
