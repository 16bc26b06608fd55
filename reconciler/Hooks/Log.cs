namespace GitOpsKafka.Reconciler.Hooks;

/// <summary>
/// The log messages of the Git webhook, with event ids 1100 to 1149. They never contain bodies, signatures or secrets.
/// </summary>
internal static partial class Log
{
    [LoggerMessage(1100, LogLevel.Information, "A Git webhook triggered a poll; delivery {Delivery}")]
    public static partial void HookAccepted(this ILogger logger, string delivery);

    [LoggerMessage(1101, LogLevel.Warning, "Rejected a Git webhook from {RemoteAddress}: {Problem}")]
    public static partial void HookRejected(this ILogger logger, string remoteAddress, string problem);

    [LoggerMessage(1102, LogLevel.Debug, "Ignored a Git webhook: {Why}; delivery {Delivery}")]
    public static partial void HookIgnored(this ILogger logger, string why, string delivery);

    [LoggerMessage(1104, LogLevel.Information, "Passed a Git webhook to the leader; delivery {Delivery}")]
    public static partial void HookRelayed(this ILogger logger, string delivery);

    [LoggerMessage(1105, LogLevel.Warning, "Failed to pass a Git webhook to the leader: {Problem}")]
    public static partial void HookRelayFailed(this ILogger logger, string problem);

    [LoggerMessage(1106, LogLevel.Warning, "Failed to watch the Git webhooks of other replicas; retrying: {Problem}")]
    public static partial void RelayWatchFailed(this ILogger logger, string problem);

    [LoggerMessage(
        1103,
        LogLevel.Error,
        "Failed to verify a Git webhook because the secret in {File} cannot be used: {Problem}"
    )]
    public static partial void HookSecretUnusable(this ILogger logger, string file, string problem);
}
