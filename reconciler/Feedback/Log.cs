namespace GitOpsKafka.Reconciler.Feedback;

internal static partial class Log
{
    [LoggerMessage(
        1200,
        LogLevel.Warning,
        "Failed to deliver a {Channel} of {Source}; logging again only if the reason changes: {Problem}"
    )]
    public static partial void FeedbackFailed(this ILogger logger, string channel, ResourceKey source, string problem);

    [LoggerMessage(1201, LogLevel.Warning, "Dropped a {Channel} of {Source}: {Problem}")]
    public static partial void FeedbackDropped(this ILogger logger, string channel, ResourceKey source, string problem);

    [LoggerMessage(1202, LogLevel.Information, "Delivered a {Channel} of {Source} after earlier failures")]
    public static partial void FeedbackRecovered(this ILogger logger, string channel, ResourceKey source);
}
