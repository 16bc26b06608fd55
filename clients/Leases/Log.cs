namespace GitOpsKafka.Clients.Leases;

/// <summary>Log messages about leader election, with ids 4700 to 4799.</summary>
internal static partial class Log
{
    [LoggerMessage(4700, LogLevel.Information, "Acquired {Lease} as {Identity} in epoch {Epoch}")]
    public static partial void LeaseAcquired(this ILogger logger, ObjectKey lease, string identity, long epoch);

    [LoggerMessage(4701, LogLevel.Information, "{Lease} is held by {Holder}; waiting for it")]
    public static partial void LeaseHeldElsewhere(this ILogger logger, ObjectKey lease, string holder);

    [LoggerMessage(4702, LogLevel.Warning, "Stopped the work for {Lease}, because it was not renewed in time")]
    public static partial void LeaseExpired(this ILogger logger, ObjectKey lease);

    [LoggerMessage(4703, LogLevel.Warning, "Lost {Lease}; epoch {Epoch} has ended")]
    public static partial void LeaseLost(this ILogger logger, ObjectKey lease, long epoch);

    [LoggerMessage(4704, LogLevel.Warning, "Failed to read or write {Lease}; retrying: {Problem}")]
    public static partial void LeaseRequestFailed(this ILogger logger, ObjectKey lease, string problem);
}
