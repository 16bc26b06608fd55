using System.Text.RegularExpressions;
using GitOpsKafka.Ui.Hosting;
using GitOpsKafka.Ui.Views;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Ui.Login;

/// <summary>
/// Logs a failed login and shows its error page. The page never repeats text from the callback URL, which anyone can
/// choose. Thread-safe.
/// </summary>
internal sealed partial class LoginFailures(
    ViewResponder responder,
    ConsoleMetrics metrics,
    ILogger<LoginFailures> logger
)
{
    private const int MaxReasonLength = 1000;

    public Task ReportRejectionAsync(HttpContext context, Exception? failure)
    {
        var detail =
            failure is LoginException
                ? failure.Message
                : $"The login was denied, took too long, or was started in another browser. {RemedyFor(context)}";
        return ReportAsync(context, failure, new ViewError(StatusCodes.Status403Forbidden, "Login failed", detail));
    }

    public Task ReportUnavailableProviderAsync(HttpContext context, Exception failure)
    {
        var detail = $"The console cannot read the configuration of the OIDC provider. {RemedyFor(context)}";
        return ReportAsync(context, failure, new ViewError(StatusCodes.Status502BadGateway, "Login failed", detail));
    }

    /// <summary>Returns the outermost and innermost messages as one line, without anything that looks like a token.</summary>
    public static string Describe(Exception? failure)
    {
        string?[] messages = [failure?.Message, failure?.GetBaseException().Message];
        var text = string.Join(' ', messages.Distinct(StringComparer.Ordinal));
        text = ControlCharacters().Replace(Token().Replace(text, "(token)"), " ");
        return text.Length > MaxReasonLength ? text[..MaxReasonLength] : text;
    }

    private Task ReportAsync(HttpContext context, Exception? failure, ViewError error)
    {
        metrics.RecordLogin(hasSucceeded: false);
        logger.LoginFailed(context.TraceIdentifier, Describe(failure));
        // The page links to its own URL, which must not contain the authorization code.
        context.Request.QueryString = QueryString.Empty;
        return responder.WriteErrorAsync(context, viewer: null, error);
    }

    private static string RemedyFor(HttpContext context) =>
        $"Try again. If it fails again, search the log of the console for {context.TraceIdentifier}.";

    /// <summary>Matches a JWT, whose JSON header is encoded as text that starts with <c>eyJ</c>.</summary>
    [GeneratedRegex(@"eyJ[\w.-]+", RegexOptions.NonBacktracking)]
    private static partial Regex Token();

    [GeneratedRegex(@"\p{C}+", RegexOptions.NonBacktracking)]
    private static partial Regex ControlCharacters();
}
