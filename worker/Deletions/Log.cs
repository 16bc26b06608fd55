namespace GitOpsKafka.Worker.Deletions;

internal static partial class Log
{
    [LoggerMessage(2190, LogLevel.Warning, "Failed to mark {ResourceKey} for deletion; deleting it without the mark")]
    public static partial void DeletionNotMarked(this ILogger logger, Exception exception, ResourceKey resourceKey);

    [LoggerMessage(2198, LogLevel.Warning, "Failed to record the progress of the deletion of {ResourceKey}")]
    public static partial void ProgressNotRecorded(this ILogger logger, Exception exception, ResourceKey resourceKey);
}
