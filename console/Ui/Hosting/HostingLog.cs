using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Ui.Hosting;

/// <summary>The log messages about logins and permissions. None of them contains a token, a code or a cookie.</summary>
internal static partial class HostingLog
{
    [LoggerMessage(EventId = 9500, Level = LogLevel.Information, Message = "{User} signed in with {GroupCount} groups")]
    public static partial void SignedIn(this ILogger logger, string user, int groupCount);

    [LoggerMessage(EventId = 9501, Level = LogLevel.Warning, Message = "The login {RequestId} failed: {Reason}")]
    public static partial void LoginFailed(this ILogger logger, string requestId, string reason);

    [LoggerMessage(EventId = 9502, Level = LogLevel.Information, Message = "A bearer token was rejected: {Reason}")]
    public static partial void BearerTokenRejected(this ILogger logger, string reason);

    [LoggerMessage(
        EventId = 9503,
        Level = LogLevel.Warning,
        Message = "The permissions of {User} could not be checked: {Reason}"
    )]
    public static partial void AccessReviewFailed(this ILogger logger, string user, string reason);

    [LoggerMessage(
        EventId = 9504,
        Level = LogLevel.Warning,
        Message = "Failed to load the certificate; keeping the current one: {Reason}"
    )]
    public static partial void CertificateKept(this ILogger logger, string reason);
}
