using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Backups;

internal static partial class BackupLog
{
    [LoggerMessage(
        2171,
        LogLevel.Warning,
        "Failed to read the worker's image from {StatefulSet}; backup pods keep their image"
    )]
    public static partial void WorkerImageUnreadable(this ILogger logger, Exception exception, ObjectKey statefulSet);

    [LoggerMessage(2172, LogLevel.Error, "Deleted {ResourceKey}, but {Explanation}")]
    public static partial void RestoreFenceRemains(this ILogger logger, ResourceKey resourceKey, string explanation);
}
