using GitOpsKafka.Ui.Hosting;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Ui.Login;

/// <summary>Turns the ID token of a browser login into a session. The token itself is not kept. Thread-safe.</summary>
internal sealed class LoginEvents(
    IOptions<OidcOptions> options,
    IOptionsMonitor<CookieAuthenticationOptions> sessions,
    ClaimMapping mapping,
    LoginFailures failures,
    ConsoleMetrics metrics,
    ILogger<LoginEvents> logger
) : OpenIdConnectEvents
{
    /// <summary>Kestrel accepts 32 KiB of headers. A larger cookie would make it reject every later request.</summary>
    private const int MaxSessionLength = 24 * 1024;

    /// <summary>Reads the client secret for each login, so that its rotation needs no restart.</summary>
    public override async Task AuthorizationCodeReceived(AuthorizationCodeReceivedContext context)
    {
        if (options.Value.ClientSecretFile is not { Length: > 0 } file)
            return;
        var secret = await File.ReadAllTextAsync(file, context.HttpContext.RequestAborted);
        context.TokenEndpointRequest!.ClientSecret = secret.Trim();
    }

    public override Task TokenValidated(TokenValidatedContext context)
    {
        // The handler accepts an unsigned token from the token endpoint, and a token in the callback URL.
        if (
            context.TokenEndpointResponse is null
            || !OidcProvider.IsAcceptedAlgorithm(context.SecurityToken.Header.Alg)
        )
            throw new LoginException("The ID token must come from the token endpoint, signed with RSA or ECDSA.");
        var user = mapping.Map(context.TokenEndpointResponse.IdToken.Split('.')[1]);
        context.Principal = user.ToPrincipal();
        var ticket = new AuthenticationTicket(context.Principal, LoginServices.SessionScheme);
        if (sessions.Get(LoginServices.SessionScheme).TicketDataFormat.Protect(ticket).Length > MaxSessionLength)
        {
            throw new LoginException(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"Your {user.Groups.Length} groups do not fit in a cookie. "
                ) + "Ask an administrator to select the relevant groups with Oidc:GroupsPattern."
            );
        }

        return Task.CompletedTask;
    }

    public override Task TicketReceived(TicketReceivedContext context)
    {
        var user = UserIdentity.Of(context.Principal!);
        context.Properties = new AuthenticationProperties { ExpiresUtc = user.ExpiresAt, AllowRefresh = false };
        metrics.RecordLogin(hasSucceeded: true);
        logger.SignedIn(user.Name, user.Groups.Length);
        return Task.CompletedTask;
    }

    public override Task RemoteFailure(RemoteFailureContext context)
    {
        context.HandleResponse();
        return failures.ReportRejectionAsync(context.HttpContext, context.Failure);
    }
}
