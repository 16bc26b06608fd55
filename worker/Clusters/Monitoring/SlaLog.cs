namespace GitOpsKafka.Worker.Clusters.Monitoring;

internal static partial class SlaLog
{
    [LoggerMessage(2151, LogLevel.Warning, "Discarded {Lines} invalid lines of the SLA history of {ResourceKey}")]
    public static partial void SlaHistoryDamaged(this ILogger logger, ResourceKey resourceKey, int lines);

    [LoggerMessage(2152, LogLevel.Warning, "Stopped before the last SLA results could be saved")]
    public static partial void SlaHistoryAbandoned(this ILogger logger, Exception exception);
}
