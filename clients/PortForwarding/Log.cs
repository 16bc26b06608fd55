namespace GitOpsKafka.Clients.PortForwarding;

/// <summary>Log messages about port forwarding, with ids 4700 to 4749.</summary>
internal static partial class Log
{
    [LoggerMessage(4750, LogLevel.Warning, "Failed to reach a Service: {Reason}")]
    public static partial void PortForwardForbidden(this ILogger logger, string reason);

    [LoggerMessage(4751, LogLevel.Debug, "The relay to port {Port} of Service {Service} ended: {Reason}")]
    public static partial void RelayEnded(this ILogger logger, string service, int port, string reason);

    [LoggerMessage(4752, LogLevel.Debug, "Failed to forward to {Host}: {Reason}")]
    public static partial void RouteFailed(this ILogger logger, string host, string reason);
}
