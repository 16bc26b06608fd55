using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Ui;

internal static partial class Log
{
    [LoggerMessage(EventId = 7000, Level = LogLevel.Error, Message = "The view {Route} failed in request {RequestId}")]
    public static partial void ViewFailed(this ILogger logger, string? route, string requestId, Exception exception);
}
