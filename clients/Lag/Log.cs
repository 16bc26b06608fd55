namespace GitOpsKafka.Clients.Lag;

/// <summary>Log messages about consumer lag, with ids 4450 to 4459.</summary>
internal static partial class Log
{
    [LoggerMessage(4450, LogLevel.Information, "The consumer lag of {ResourceKey} is unknown or incomplete: {Reason}")]
    public static partial void LagIsIncomplete(this ILogger logger, ResourceKey resourceKey, string reason);

    [LoggerMessage(4451, LogLevel.Information, "The consumer lag of {ResourceKey} is known again")]
    public static partial void LagIsKnown(this ILogger logger, ResourceKey resourceKey);

    [LoggerMessage(
        4452,
        LogLevel.Information,
        "The consumer lag of {ResourceKey} omits {Count} more group(s), such as {Group}. Allow Describe to include them"
    )]
    public static partial void GroupsSkipped(this ILogger logger, ResourceKey resourceKey, int count, string group);
}
