using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.LogLevels;

internal static partial class Log
{
    [LoggerMessage(
        2200,
        LogLevel.Warning,
        "Failed to set the log levels of {ResourceKey}; retrying (a repeated error is logged once per hour)"
    )]
    public static partial void LogLevelsNotSet(this ILogger logger, Exception exception, ResourceKey resourceKey);
}
