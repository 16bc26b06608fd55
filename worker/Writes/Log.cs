namespace GitOpsKafka.Worker.Writes;

internal static partial class Log
{
    [LoggerMessage(2160, LogLevel.Error, "Failed to record a write of {ResourceKey} in the audit log: {Description}")]
    public static partial void WriteNotRecorded(
        this ILogger logger,
        Exception exception,
        ResourceKey resourceKey,
        string description
    );
}
