namespace GitOpsKafka.Worker.Backups;

internal static partial class BackupLog
{
    [LoggerMessage(2172, LogLevel.Error, "Deleted {ResourceKey}, but {Explanation}")]
    public static partial void RestoreFenceRemains(this ILogger logger, ResourceKey resourceKey, string explanation);
}
