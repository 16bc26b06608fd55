using GitOpsKafka.Queries.Access;
using Microsoft.AspNetCore.Http;

namespace GitOpsKafka.Ui.Views;

/// <summary>What every component knows about the request that it renders.</summary>
public sealed class PageContext(HttpRequest request, Viewer? viewer, DateTimeOffset now)
{
    /// <summary>Null on the page that reports a missing session.</summary>
    public Viewer? Viewer => viewer;

    public DateTimeOffset Now => now;

    /// <summary>The escaped path. It starts with one slash, because two would link to another host.</summary>
    public string Path => $"/{request.Path.ToUriComponent().TrimStart('/')}";

    /// <summary>The URL of this view as JSON.</summary>
    public string ApiUrl => Links.With(Links.Api + Path, Parameters);

    private IEnumerable<(string Name, string? Value)> Parameters =>
        request.Query.Keys.Select(name => (name, Query(name)));

    /// <summary>Returns a parameter of the query string, or null if it is absent or empty.</summary>
    public string? Query(string name) => request.Query[name] is [.., { Length: > 0 } last] ? last : null;

    /// <summary>Returns the current URL with the given parameters replaced. A null value removes a parameter.</summary>
    public string With(params (string Name, string? Value)[] changes)
    {
        var kept = Parameters.ExceptBy(
            changes.Select(change => change.Name),
            parameter => parameter.Name,
            StringComparer.OrdinalIgnoreCase
        );
        return Links.With(Path, kept.Concat(changes));
    }
}
