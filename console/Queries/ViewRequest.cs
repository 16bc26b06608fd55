using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Lists;

namespace GitOpsKafka.Queries;

/// <summary>
/// The viewer and the URL parameters of one request. An invalid parameter causes an
/// <see cref="InvalidQueryException"/>, which becomes a response with status 400.
/// </summary>
/// <param name="route">Returns a parameter of the route pattern, or null if the pattern has none with that name.</param>
/// <param name="query">Returns a parameter of the query string, or null if it is absent.</param>
public sealed class ViewRequest(Viewer viewer, Func<string, string?> route, Func<string, string?> query)
{
    public Viewer Viewer => viewer;

    public CancellationToken CancellationToken { get; init; }

    /// <summary>The parameters <c>q</c>, <c>namespace</c>, <c>sort</c> and <c>page</c>.</summary>
    public ListRequest List =>
        field ??= new ListRequest
        {
            Search = Query("q"),
            Namespace = Query("namespace"),
            Sort = Query("sort") is { } sort ? SortOrder.Parse(sort) : null,
            Page = PageNumber("page"),
        };

    /// <summary>Returns a parameter of the route pattern.</summary>
    public string Route(string name) =>
        route(name) ?? throw new ArgumentException($"the route has no parameter \"{name}\"", nameof(name));

    /// <summary>Returns the resource that the route parameters <c>{ns}</c> and <c>{name}</c> identify.</summary>
    public ResourceKey Resource(string kind) => ResourceKey.Of(kind, Route("ns"), Route("name"));

    /// <summary>Returns a trimmed parameter of the query string, or null if it is absent or blank.</summary>
    public string? Query(string name) => query(name)?.Trim() is { Length: > 0 } value ? value : null;

    /// <summary>Returns a parameter of the query string as it was sent, or null if it is absent.</summary>
    public string? RawQuery(string name) => query(name);

    /// <summary>Returns whether a parameter that filters a list is absent or has the value.</summary>
    public bool Matches(string name, string? value) => Query(name) is not { } wanted || wanted == value;

    /// <summary>Returns the value that a parameter selects in any case, or null if the parameter is absent.</summary>
    public string? Choice(string name, IReadOnlyList<string> values) =>
        Query(name) is { } text ? OneOf(name, text, values) : null;

    /// <summary>Returns the page of the items whose number a parameter has. The default is the first page.</summary>
    public PagedList<T> PageOf<T>(string name, IReadOnlyList<T> items, int pageSize = ListRequest.DefaultPageSize) =>
        new ListRequest { Page = PageNumber(name), PageSize = pageSize }.PageOf(items);

    internal static string OneOf(string name, string text, IReadOnlyList<string> values) =>
        values.FirstOrDefault(value => value.Equals(text, StringComparison.OrdinalIgnoreCase))
        ?? throw new InvalidQueryException(
            $"{name}: \"{text}\" is not valid. Use one of: {string.Join(", ", values)}."
        );

    private int PageNumber(string name)
    {
        if (Query(name) is not { } text)
            return 1;
        if (int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var page) && page >= 1)
            return page;
        throw new InvalidQueryException($"{name}: \"{text}\" is not a page number. Use a whole number, starting at 1.");
    }
}
