namespace GitOpsKafka.Clients.Tracing;

/// <summary>Log messages about tracing, with ids 4150 to 4159.</summary>
internal static partial class Log
{
    [LoggerMessage(4150, LogLevel.Error, "Tracing is off, because its configuration is invalid: {Problem}")]
    public static partial void TracingMisconfigured(this ILogger logger, string problem);

    [LoggerMessage(
        4151,
        LogLevel.Warning,
        "Failed to export spans to {Collector}, so they are dropped; check the endpoint, the protocol and the headers"
    )]
    public static partial void TraceExportFailed(this ILogger logger, string collector);

    [LoggerMessage(4152, LogLevel.Information, "Spans are exported to {Collector} again")]
    public static partial void TraceExportRecovered(this ILogger logger, string collector);
}
