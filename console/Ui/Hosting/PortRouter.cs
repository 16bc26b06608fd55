using System.Net;
using GitOpsKafka.Clients.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Ui.Hosting;

/// <summary>
/// Keeps the probes and metrics on the health port, and everything else on the port of the pages, which also reports
/// readiness. Requests for pages get the scheme and host of the configured URL, so no forwarded header has to be
/// trusted. A request that has crossed a network without TLS gets no page and no cookie. Thread-safe.
/// </summary>
internal sealed class PortRouter(
    IOptions<ConsoleOptions> options,
    ConsoleMetrics metrics,
    IEnumerable<ReadinessCheck> checks
)
{
    private readonly Uri _url = options.Value.PublicUrl;

    public async Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        var isHealthPort = context.Connection.LocalPort == options.Value.HealthPort;
        // Load balancers such as GKE's Ingress probe the port to which they send traffic. That port is public, so the
        // response omits the reason for a failure.
        if (!isHealthPort && context.Request.Path == "/readyz")
        {
            var isReady = checks.All(check => check.GetFailure() is null);
            context.Response.StatusCode = isReady ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable;
            return;
        }

        var isHealthRoute = context.GetEndpoint()?.Metadata.GetMetadata<HealthPortRoute>() is not null;
        if (isHealthPort != isHealthRoute)
        {
            context.Response.StatusCode = StatusCodes.Status404NotFound;
            return;
        }

        if (isHealthPort)
        {
            await next(context);
            return;
        }

        if (IsCleartext(context))
        {
            await RejectCleartextAsync(context);
            metrics.RecordRequest(context.Response.StatusCode);
            return;
        }

        context.Request.Scheme = _url.Scheme;
        context.Request.Host = new HostString(_url.Authority);
        if (context.Request.IsHttps)
            context.Response.Headers.StrictTransportSecurity = "max-age=31536000";
        await next(context);
        metrics.RecordRequest(context.Response.StatusCode);
    }

    private bool IsCleartext(HttpContext context)
    {
        var isLocal = context.Connection.RemoteIpAddress is { } peer && IPAddress.IsLoopback(peer);
        return UsedHttpBeforeProxy(context.Request)
            || !(context.Request.IsHttps || isLocal || options.Value.AllowCleartext);
    }

    /// <summary>
    /// The header is safe to read, because it can only cause a rejection. Its first entry is the client's.
    /// </summary>
    private bool UsedHttpBeforeProxy(HttpRequest request) =>
        _url.Scheme == Uri.UriSchemeHttps
        && request
            .Headers["X-Forwarded-Proto"]
            .ToString()
            .Split(',')[0]
            .Trim()
            .Equals("http", StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// Redirects a browser. A script gets an error, so that its author stops sending the token this way.
    /// </summary>
    private Task RejectCleartextAsync(HttpContext context)
    {
        var request = context.Request;
        if (UsedHttpBeforeProxy(request) && request.Headers.Authorization.Count == 0)
        {
            var target = request.Path.ToUriComponent() + request.QueryString.ToUriComponent();
            context.Response.Redirect(_url.GetLeftPart(UriPartial.Authority) + target);
            return Task.CompletedTask;
        }

        context.Response.StatusCode = StatusCodes.Status403Forbidden;
        context.Response.ContentType = "text/plain; charset=utf-8";
        return context.Response.WriteAsync($"This request was sent without TLS. Use {_url}.\n", context.RequestAborted);
    }

    /// <summary>Marks a route that only the health port serves.</summary>
    public sealed class HealthPortRoute;
}
