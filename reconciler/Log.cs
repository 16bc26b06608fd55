namespace GitOpsKafka.Reconciler;

internal static partial class Log
{
    [LoggerMessage(1001, LogLevel.Information, "Read commit {Commit} of {Branch}: {Count} resources")]
    public static partial void RevisionObserved(this ILogger logger, string commit, string branch, int count);

    [LoggerMessage(
        1002,
        LogLevel.Warning,
        "Rejected commit {Commit} of {Branch}: {Count} errors, the first is {FirstError}"
    )]
    public static partial void RevisionRejected(
        this ILogger logger,
        string commit,
        string branch,
        int count,
        string firstError
    );

    [LoggerMessage(1003, LogLevel.Information, "{Operation} of {ResourceKey} {Origin}: {State}")]
    public static partial void ChangeRequested(
        this ILogger logger,
        ChangeOperation operation,
        ResourceKey resourceKey,
        string origin,
        string state
    );

    [LoggerMessage(1009, LogLevel.Information, "{ResourceKey} is no longer blocked by {Reason}")]
    public static partial void ChangeUnblocked(this ILogger logger, ResourceKey resourceKey, string reason);

    [LoggerMessage(
        1004,
        LogLevel.Debug,
        "A pass found {ChangeCount} changes, {RequestCount} of them new, in {ElapsedMs} ms"
    )]
    public static partial void PassEnded(this ILogger logger, int changeCount, int requestCount, double elapsedMs);

    [LoggerMessage(1005, LogLevel.Warning, "Failed to query {ResourceKey}; its state is unknown: {Explanation}")]
    public static partial void DependencyUnreachable(this ILogger logger, ResourceKey resourceKey, string explanation);

    [LoggerMessage(1013, LogLevel.Warning, "This reconciler is no longer the leader; exiting to restart as a standby")]
    public static partial void LeadershipEnded(this ILogger logger);

    [LoggerMessage(1008, LogLevel.Information, "{ResourceKey} is reachable again")]
    public static partial void DependencyReachable(this ILogger logger, ResourceKey resourceKey);

    [LoggerMessage(
        1006,
        LogLevel.Warning,
        "Failed to read the source ({Reason}); the last valid revision stays active: {Explanation}"
    )]
    public static partial void SourceReadFailed(this ILogger logger, string reason, string explanation);

    [LoggerMessage(
        1012,
        LogLevel.Warning,
        "Dropped {EventType} for {ResourceKey} because it exceeds the maximum event size; it has no effect"
    )]
    public static partial void EventDropped(this ILogger logger, string eventType, ResourceKey resourceKey);

    [LoggerMessage(
        1011,
        LogLevel.Warning,
        "Failed to update the status of {Source}; retrying, and logging again only if the reason changes: {Problem}"
    )]
    public static partial void SourceStatusUpdateFailed(this ILogger logger, ObjectKey source, string problem);
}
