using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace GitOpsKafka.Ui.Hosting;

/// <summary>Admits only GET and HEAD requests. Every host adds this middleware before routing.</summary>
internal static class ReadOnlyRequests
{
    /// <param name="postPath">The only path that also accepts POST; null if there is none.</param>
    public static void UseReadOnlyRequests(this IApplicationBuilder application, string? postPath = null) =>
        application.Use(
            (context, next) =>
            {
                var request = context.Request;
                // The routes match only GET. Kestrel still omits the body.
                if (HttpMethods.IsHead(request.Method))
                    request.Method = HttpMethods.Get;
                var isAllowedPost =
                    postPath is not null && HttpMethods.IsPost(request.Method) && request.Path == postPath;
                if (HttpMethods.IsGet(request.Method) || isAllowedPost)
                    return next(context);
                context.Response.StatusCode = StatusCodes.Status405MethodNotAllowed;
                context.Response.Headers.Allow = "GET, HEAD";
                return Task.CompletedTask;
            }
        );
}
