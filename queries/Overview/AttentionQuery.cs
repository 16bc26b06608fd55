using System.Collections.Immutable;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.Lists;

namespace GitOpsKafka.Queries.Overview;

/// <summary>Lists the resources that need attention, and recent drift. Thread-safe.</summary>
public sealed class AttentionQuery(AttentionScanner scanner, AuditIndex audit, TimeProvider time)
{
    private const int PageSize = 25;
    private const int MaxRevertedChanges = 10;
    private const int MaxUndeclaredChanges = 10;

    /// <param name="type">The name of an <see cref="AttentionType"/>, in any case; null for all.</param>
    /// <exception cref="InvalidQueryException">The type is unknown.</exception>
    public AttentionView Run(Viewer viewer, ListRequest request, string? type)
    {
        var selectedType = type is null ? (AttentionType?)null : ParseType(type);
        var (items, problems) = scanner.Scan(viewer);
        var matching = items.FindAll(item =>
            (selectedType is null || item.Type == selectedType)
            && request.MatchesNamespace(item.Resource.Namespace)
            && request.MatchesSearch(item.Resource.Name, item.Resource.Kind, item.Findings[0].Reason)
        );
        var reverted = new ChangeFilter
        {
            Cause = "drift",
            States = [ChangeState.Applied],
            From = time.GetUtcNow() - TimeSpan.FromDays(1),
            Namespace = request.Namespace,
            Text = request.Search,
        };
        var undeclared = new EventFilter
        {
            IsUndeclaredOnly = true,
            From = reverted.From,
            Namespace = request.Namespace,
            Text = request.Search,
        };
        return new AttentionView(
            (request with { PageSize = PageSize }).PageOf(matching),
            [
                .. Enum.GetValues<AttentionType>()
                    .Select(each => new AttentionCount(each, items.Count(item => item.Type == each))),
            ],
            [
                .. items
                    .Select(item => item.Resource.Namespace)
                    .Distinct(StringComparer.Ordinal)
                    .Order(StringComparer.Ordinal),
            ],
            audit.Changes(viewer, reverted, 0, MaxRevertedChanges),
            audit.Events(viewer, undeclared, 0, MaxUndeclaredChanges),
            problems
        );
    }

    private static AttentionType ParseType(string text)
    {
        var names = Enum.GetNames<AttentionType>();
        if (names.Contains(text, StringComparer.OrdinalIgnoreCase))
            return Enum.Parse<AttentionType>(text, ignoreCase: true);
        var allowed = string.Join(", ", names).ToLowerInvariant();
        throw new InvalidQueryException($"type: \"{text}\" is not a type of problem. Use one of: {allowed}.");
    }
}

/// <summary>The page "Needs attention". Immutable.</summary>
/// <param name="Counts">The number of resources of each type, before any filter.</param>
/// <param name="RevertedDrift">The changes that reverted drift in the last 24 hours, newest first.</param>
/// <param name="UndeclaredChanges">The undeclared changes on external servers in that time, newest first.</param>
public sealed record AttentionView(
    PagedList<AttentionItem> Resources,
    ImmutableArray<AttentionCount> Counts,
    ImmutableArray<string> Namespaces,
    Slice<ChangeItem> RevertedDrift,
    Slice<EventItem> UndeclaredChanges,
    ImmutableArray<DataSourceProblem> Problems
);

public sealed record AttentionCount(AttentionType Type, int Count);
