using System.Globalization;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Lists;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace GitOpsKafka.Ui.Views;

/// <summary>
/// The viewer and the URL parameters of one request. An invalid parameter causes an
/// <see cref="InvalidQueryException"/>, which becomes a response with status 400.
/// </summary>
public sealed class ViewRequest(HttpContext context, Viewer viewer)
{
    public Viewer Viewer => viewer;

    public CancellationToken CancellationToken => context.RequestAborted;

    /// <summary>The parameters <c>q</c>, <c>namespace</c>, <c>sort</c> and <c>page</c>.</summary>
    public ListRequest List =>
        new()
        {
            Search = Query("q"),
            Namespace = Query("namespace"),
            Sort = Query("sort") is { } sort ? SortOrder.Parse(sort) : null,
            Page = PageNumber("page"),
        };

    /// <summary>Returns a parameter of the route pattern.</summary>
    public string Route(string name) =>
        context.GetRouteValue(name) as string
        ?? throw new ArgumentException($"the route has no parameter \"{name}\"", nameof(name));

    /// <summary>Returns the resource that the route parameters <c>{ns}</c> and <c>{name}</c> identify.</summary>
    public ResourceKey Resource(string kind) => ResourceKey.Of(kind, Route("ns"), Route("name"));

    /// <summary>Returns a trimmed parameter of the query string, or null if it is absent or blank.</summary>
    public string? Query(string name) => RawQuery(name)?.Trim() is { Length: > 0 } value ? value : null;

    /// <summary>Returns a parameter of the query string as it was sent, or null if it is absent.</summary>
    public string? RawQuery(string name) => context.Request.Query[name] is [.., var last] ? last : null;

    /// <summary>Returns a page number from the query string. The default is 1.</summary>
    public int PageNumber(string name)
    {
        if (Query(name) is not { } text)
            return 1;
        if (int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var page) && page >= 1)
            return page;
        throw new InvalidQueryException($"{name}: \"{text}\" is not a page number. Use a whole number, starting at 1.");
    }
}
