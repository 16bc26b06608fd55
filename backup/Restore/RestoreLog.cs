using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Backup.Restore;

/// <summary>Log messages of restores and drills, with ids 6500 to 6599.</summary>
internal static partial class RestoreLog
{
    [LoggerMessage(6500, LogLevel.Information, "Restore {Id} completed with {Records} records and {Groups} groups")]
    public static partial void RestoreCompleted(this ILogger logger, string id, long records, int groups);

    [LoggerMessage(6501, LogLevel.Warning, "The restore is delayed by {Reason}: {Detail}")]
    public static partial void RestoreDelayed(this ILogger logger, string reason, string detail);

    [LoggerMessage(6502, LogLevel.Error, "Restore {Id} failed with {Reason}: {Detail}")]
    public static partial void RestoreFailed(
        this ILogger logger,
        Exception? cause,
        string id,
        string reason,
        string detail
    );

    [LoggerMessage(6503, LogLevel.Information, "Restore {Id} was canceled")]
    public static partial void RestoreWasCanceled(this ILogger logger, string id);

    [LoggerMessage(6504, LogLevel.Warning, "Restore {Id} could not check or remove what it left behind: {Detail}")]
    public static partial void CleanupFailed(this ILogger logger, string id, string detail);

    [LoggerMessage(6510, LogLevel.Information, "The drill restored {Records} records in {ElapsedMs} ms")]
    public static partial void DrillSucceeded(this ILogger logger, long records, long elapsedMs);

    [LoggerMessage(6511, LogLevel.Error, "The drill failed with {Reason}: {Detail}")]
    public static partial void DrillFailed(this ILogger logger, Exception? cause, string reason, string detail);

    [LoggerMessage(6512, LogLevel.Warning, "The drill schedule is delayed by {Reason}: {Detail}")]
    public static partial void DrillDelayed(this ILogger logger, string reason, string detail);
}
