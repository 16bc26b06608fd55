using GitOpsKafka.Clients.Kubernetes.Watching;

namespace GitOpsKafka.Clients.Kubernetes;

/// <summary>Log messages about Kubernetes, with ids 4200 to 4399.</summary>
internal static partial class Log
{
    [LoggerMessage(4200, LogLevel.Information, "Listed {Count} {Scope}; starting the watch")]
    public static partial void CacheSynced(this ILogger logger, WatchScope scope, int count);

    [LoggerMessage(4201, LogLevel.Debug, "The resource version for the watch of {Scope} expired; listing again")]
    public static partial void ResourceVersionExpired(this ILogger logger, WatchScope scope);

    [LoggerMessage(
        4202,
        LogLevel.Warning,
        "Failed to list or watch {Scope}; using the cached objects and retrying. "
            + "The same error is logged at most once an hour"
    )]
    public static partial void WatchFailed(this ILogger logger, WatchScope scope, Exception error);

    [LoggerMessage(
        4203,
        LogLevel.Warning,
        "The API server does not serve {Scope} because the CustomResourceDefinition is not installed; "
            + "retrying. The same error is logged at most once an hour"
    )]
    public static partial void TypeNotServed(this ILogger logger, WatchScope scope);

    [LoggerMessage(4204, LogLevel.Information, "The watch of {Scope} recovered")]
    public static partial void WatchRecovered(this ILogger logger, WatchScope scope);

    [LoggerMessage(
        4205,
        LogLevel.Error,
        "The status of {ResourceKey} is outdated, because the API server rejected its update "
            + "(logged once per hour): {Problem}"
    )]
    public static partial void StatusRejected(this ILogger logger, ObjectKey resourceKey, string problem);

    [LoggerMessage(
        4206,
        LogLevel.Warning,
        "Failed to record the Kubernetes event for the rejected status of {ResourceKey}: {Problem}"
    )]
    public static partial void StatusRejectionEventFailed(this ILogger logger, ObjectKey resourceKey, string problem);
}
