namespace GitOpsKafka.Worker.Operations;

internal static partial class Log
{
    [LoggerMessage(2191, LogLevel.Warning, "Failed to record an operation of {Resource}; it waits for its record")]
    public static partial void OperationNotRecorded(this ILogger logger, Exception exception, ObjectKey resource);
}
