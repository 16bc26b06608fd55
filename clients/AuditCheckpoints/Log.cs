namespace GitOpsKafka.Clients.AuditCheckpoints;

internal static partial class Log
{
    [LoggerMessage(4900, LogLevel.Information, "Audit checkpoints are now signed with the key {Fingerprint}")]
    public static partial void SigningKeyChanged(this ILogger logger, string fingerprint);

    [LoggerMessage(
        4901,
        LogLevel.Error,
        "The event topic ends before the audit checkpoint, so it was truncated or recreated; "
            + "run 'gitopskafka audit verify'"
    )]
    public static partial void EventTopicShrank(this ILogger logger);

    [LoggerMessage(
        4902,
        LogLevel.Error,
        "The audit checkpoint omits {Omitted} chains, because it is limited to {Limit} heads; "
            + "verify and export the audit log, and then reset the checkpoint"
    )]
    public static partial void CheckpointFull(this ILogger logger, int omitted, int limit);

    [LoggerMessage(4903, LogLevel.Debug, "Another worker updated the audit checkpoint or its key first")]
    public static partial void CheckpointConflict(this ILogger logger);

    [LoggerMessage(4904, LogLevel.Warning, "Postponed the audit checkpoint: {Reason}")]
    public static partial void CheckpointPostponed(this ILogger logger, string reason);
}
