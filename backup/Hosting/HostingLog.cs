using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Backup.Hosting;

/// <summary>Log messages of the backup process, with ids 6050 to 6099.</summary>
internal static partial class HostingLog
{
    [LoggerMessage(6050, LogLevel.Information, "Started the {JobKind} as shard {Shard}")]
    public static partial void JobStarted(this ILogger logger, string jobKind, int shard);

    [LoggerMessage(6051, LogLevel.Information, "Stopped the job; the next process resumes it from the store")]
    public static partial void JobStopped(this ILogger logger);

    [LoggerMessage(6052, LogLevel.Error, "Cannot authenticate a request: {Detail}")]
    public static partial void TokenUnreadable(this ILogger logger, string detail);

    [LoggerMessage(6053, LogLevel.Error, "Copying for checkpoint {Sequence} failed. {Reason}: {Detail}")]
    public static partial void CopyFailed(this ILogger logger, long sequence, string reason, string detail);
}
