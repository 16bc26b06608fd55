namespace GitOpsKafka.Clients.Hosting;

/// <summary>Log messages about process hosting, with ids 4100 to 4149.</summary>
internal static partial class Log
{
    [LoggerMessage(
        4100,
        LogLevel.Error,
        "{Loop} failed unexpectedly; retrying. The same error is logged at most once an hour"
    )]
    public static partial void LoopFailed(this ILogger logger, Exception exception, string loop);

    [LoggerMessage(4101, LogLevel.Warning, "{Key} is ignored: {Reason}")]
    public static partial void SettingIgnored(this ILogger logger, string key, string reason);
}
