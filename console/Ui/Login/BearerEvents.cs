using GitOpsKafka.Ui.Hosting;
using Microsoft.AspNetCore.Authentication.JwtBearer;
using Microsoft.Extensions.Logging;
using Microsoft.IdentityModel.JsonWebTokens;

namespace GitOpsKafka.Ui.Login;

/// <summary>Maps a bearer ID token to its user, with the rules of a browser login. Thread-safe.</summary>
internal sealed class BearerEvents(ClaimMapping mapping, ILogger<BearerEvents> logger) : JwtBearerEvents
{
    public override Task TokenValidated(TokenValidatedContext context)
    {
        context.Principal = mapping.Map(((JsonWebToken)context.SecurityToken).EncodedPayload).ToPrincipal();
        return Task.CompletedTask;
    }

    public override Task AuthenticationFailed(AuthenticationFailedContext context)
    {
        if (logger.IsEnabled(LogLevel.Information))
            logger.BearerTokenRejected(LoginFailures.Describe(context.Exception));
        // Without a result, the handler would rethrow the exception.
        context.Fail(context.Exception);
        return Task.CompletedTask;
    }
}
