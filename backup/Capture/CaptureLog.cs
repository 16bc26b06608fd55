using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Backup.Capture;

/// <summary>Log messages of a backup, with ids 6010 to 6049.</summary>
internal static partial class CaptureLog
{
    [LoggerMessage(6010, LogLevel.Information, "Opened the backup in {Location} at checkpoint {Sequence}")]
    public static partial void BackupOpened(this ILogger logger, string location, long sequence);

    [LoggerMessage(
        6011,
        LogLevel.Information,
        "Stored checkpoint {Sequence} (complete: {IsComplete}) with {Records} new records and hash {Hash}"
    )]
    public static partial void CheckpointStored(
        this ILogger logger,
        long sequence,
        bool isComplete,
        long records,
        string hash
    );

    [LoggerMessage(
        6012,
        LogLevel.Error,
        "Kafka deleted offsets {FirstOffset} to {LastOffset} of {Topic}-{Partition} before they were backed up"
    )]
    public static partial void GapFound(
        this ILogger logger,
        string topic,
        int partition,
        long firstOffset,
        long lastOffset
    );

    [LoggerMessage(6013, LogLevel.Warning, "{Reason}: {Detail}")]
    public static partial void ProblemFound(this ILogger logger, string reason, string detail);

    [LoggerMessage(6014, LogLevel.Error, "A {Activity} failed and will be repeated. {Reason}: {Detail}")]
    public static partial void ActivityFailed(
        this ILogger logger,
        Exception? exception,
        string activity,
        string reason,
        string detail
    );

    [LoggerMessage(6015, LogLevel.Information, "Retention deleted {Count} objects")]
    public static partial void ObjectsExpired(this ILogger logger, int count);

    [LoggerMessage(6016, LogLevel.Warning, "Retention deleted nothing, because restore {Id} is unfinished")]
    public static partial void RetentionSuspended(this ILogger logger, string id);
}
