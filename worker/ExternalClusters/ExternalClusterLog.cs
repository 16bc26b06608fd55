namespace GitOpsKafka.Worker.ExternalClusters;

internal static partial class ExternalClusterLog
{
    [LoggerMessage(EventId = 2090, Message = "The connection to {ResourceKey} changed to {Reason}: {Explanation}")]
    public static partial void ConnectionChanged(
        this ILogger logger,
        LogLevel level,
        ResourceKey resourceKey,
        string reason,
        string explanation
    );

    [LoggerMessage(2091, LogLevel.Warning, "Undeclared changes of {ResourceKey} may be missed: {Explanation}")]
    public static partial void UndeclaredScanFailed(this ILogger logger, ResourceKey resourceKey, string explanation);
}
