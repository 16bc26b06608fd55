using GitOpsKafka.Queries.Access;
using Microsoft.AspNetCore.Http;

namespace GitOpsKafka.Ui.Views;

/// <summary>
/// Determines who sent a request, and what that person may read. There is no default, so a host cannot expose data by
/// omitting it.
/// </summary>
public interface IViewerResolver
{
    /// <returns>Null if the request has no valid session. The response is then 401.</returns>
    ValueTask<Viewer?> ResolveAsync(HttpContext context);
}
