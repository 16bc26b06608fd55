using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Queries.History;

internal static partial class Log
{
    [LoggerMessage(7100, LogLevel.Information, "Indexed {Records} records of the event topic in {ElapsedMs} ms")]
    public static partial void AuditIndexLoaded(this ILogger logger, long records, long elapsedMs);

    [LoggerMessage(7101, LogLevel.Warning, "Failed to index the event topic, retrying: {Reason}")]
    public static partial void AuditIndexUnavailable(this ILogger logger, string reason);

    [LoggerMessage(
        7102,
        LogLevel.Warning,
        "The event topic was recreated or truncated, so the audit index starts over"
    )]
    public static partial void EventTopicReplaced(this ILogger logger);

    [LoggerMessage(7103, LogLevel.Information, "Verified {Records} records of the audit log in {ElapsedMs} ms")]
    public static partial void AuditLogVerified(this ILogger logger, long records, long elapsedMs);

    [LoggerMessage(7104, LogLevel.Error, "The audit log is not intact; run 'gitopskafka audit verify'")]
    public static partial void AuditLogNotIntact(this ILogger logger);

    [LoggerMessage(7105, LogLevel.Warning, "Failed to verify the audit log, retrying: {Reason}")]
    public static partial void VerificationFailed(this ILogger logger, string reason);

    [LoggerMessage(7106, LogLevel.Information, "Discarded the cache of the audit index: {Reason}")]
    public static partial void AuditCacheDiscarded(this ILogger logger, string reason);

    [LoggerMessage(
        7107,
        LogLevel.Warning,
        "The id of the event topic is unknown, so the console reads the whole topic more often. The client for the id "
            + "reported: {Reason}"
    )]
    public static partial void TopicIdUnknown(this ILogger logger, string reason);
}
