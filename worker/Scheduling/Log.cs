namespace GitOpsKafka.Worker.Scheduling;

internal static partial class Log
{
    [LoggerMessage(
        2500,
        LogLevel.Warning,
        "Failed to {Activity} {ResourceKey}; retrying (a repeated error is logged once per hour)"
    )]
    public static partial void ReconciliationFailed(
        this ILogger logger,
        Exception exception,
        string activity,
        ObjectKey resourceKey
    );
}
