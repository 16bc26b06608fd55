using GitOpsKafka.Ui.Views;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Ui.Login;

/// <summary>The routes that start and end a session. They show no data.</summary>
internal static class LoginRoutes
{
    public const string Login = "/login";

    /// <summary>The redirect URI, to which the OIDC handler responds.</summary>
    public const string Callback = "/login/callback";

    public const string Logout = "/logout";

    public const string ReturnParameter = "return";

    /// <summary>The return URL is part of the state, which some providers limit to about 2,000 characters.</summary>
    private const int MaxReturnLength = 1000;

    public static void MapLogin(this IEndpointRouteBuilder routes)
    {
        routes.MapGet(Login, StartLoginAsync).AllowAnonymous();
        routes.MapPost(Logout, LogOutAsync).AllowAnonymous();
    }

    private static async Task StartLoginAsync(HttpContext context)
    {
        var target = context.Request.Query[ReturnParameter].ToString();
        var properties = new AuthenticationProperties { RedirectUri = IsLocalUrl(target) ? target : Links.Overview };
        try
        {
            await context.ChallengeAsync(LoginServices.OidcScheme, properties);
        }
        catch (InvalidOperationException failure)
        {
            // The library reports every failure to load the discovery document with this type.
            var failures = context.RequestServices.GetRequiredService<LoginFailures>();
            await failures.ReportUnavailableProviderAsync(context, failure);
        }
    }

    /// <summary>
    /// Deletes the cookie and shows a page. A redirect to the overview would sign the user in again, because the
    /// session at the provider continues.
    /// </summary>
    private static async Task LogOutAsync(HttpContext context)
    {
        var responder = context.RequestServices.GetRequiredService<ViewResponder>();
        if (context.Request.Headers["Sec-Fetch-Site"].ToString() is not ("" or "same-origin"))
        {
            var denial = new ViewError(StatusCodes.Status403Forbidden, "Forbidden", "Another site sent this request.");
            await responder.WriteErrorAsync(context, viewer: null, denial);
            return;
        }

        await context.SignOutAsync(LoginServices.SessionScheme);
        await responder.WriteErrorAsync(context, viewer: null, ViewError.SignedOut);
    }

    /// <summary>Browsers read <c>//host</c> and <c>/\host</c> as another site, and ignore tabs and line breaks.</summary>
    private static bool IsLocalUrl(string url) =>
        url is ['/'] or ['/', not ('/' or '\\'), ..]
        && url.Length <= MaxReturnLength
        && url.All(character => char.IsBetween(character, '!', '~'));
}
