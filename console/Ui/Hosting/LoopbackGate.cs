using System.Security.Cryptography;
using GitOpsKafka.Ui.Views;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Http;

namespace GitOpsKafka.Ui.Hosting;

/// <summary>
/// Protects a console on loopback from websites, with a check of the Host header, and from the other users of the
/// machine, with a token. Thread-safe.
/// </summary>
/// <param name="token">Null if requests need no token.</param>
internal sealed class LoopbackGate(string? token, ViewResponder responder)
{
    public const string TokenParameter = "token";

    private const string BearerPrefix = "Bearer ";

    private static readonly string[] LoopbackHosts = ["127.0.0.1", "localhost"];

    private static readonly ViewError TokenRequired = new(
        StatusCodes.Status401Unauthorized,
        "Token required",
        "Open the URL that 'gitopskafka ui' or the demo printed. Its token changes with each start."
    );

    public Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        var request = context.Request;
        // A website can make its own name resolve to 127.0.0.1 (DNS rebinding). The port is not checked, because it
        // differs behind an SSH tunnel.
        if (!LoopbackHosts.Contains(request.Host.Host, StringComparer.OrdinalIgnoreCase))
        {
            context.Response.StatusCode = StatusCodes.Status421MisdirectedRequest;
            context.Response.ContentType = "text/plain; charset=utf-8";
            return context.Response.WriteAsync("Open the console at 127.0.0.1 or localhost.\n", context.RequestAborted);
        }

        if (token is null || context.GetEndpoint()?.Metadata.GetMetadata<IAllowAnonymous>() is not null)
            return next(context);
        // Browsers share cookies among the ports of a host, and several consoles can run at the same time.
        var cookie = string.Create(CultureInfo.InvariantCulture, $"gitopskafka-{context.Connection.LocalPort}");
        if (Matches(request.Query[TokenParameter], token))
        {
            context.Response.Cookies.Append(
                cookie,
                token,
                new CookieOptions { HttpOnly = true, SameSite = SameSiteMode.Lax }
            );
            // The redirect removes the token from the address bar, and so from links that the user copies.
            context.Response.Redirect(new PageContext(request, viewer: null, default).With((TokenParameter, null)));
            return Task.CompletedTask;
        }

        if (Matches(request.Cookies[cookie], token) || Matches(request.Headers.Authorization, BearerPrefix + token))
            return next(context);
        return responder.WriteErrorAsync(context, viewer: null, TokenRequired);
    }

    private static bool Matches(string? given, string expected) =>
        given is not null
        && CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(given), Encoding.UTF8.GetBytes(expected));
}
