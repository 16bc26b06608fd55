namespace GitOpsKafka.Clients.Bus;

internal static partial class Log
{
    [LoggerMessage(4000, LogLevel.Debug, "Kafka client {Client}: {Message}")]
    public static partial void ClientLogged(this ILogger logger, string client, string message);

    [LoggerMessage(4001, LogLevel.Warning, "Failed to reach the Kafka cluster of the event topic: {Reason}")]
    public static partial void BusUnreachable(this ILogger logger, string reason);

    [LoggerMessage(
        4002,
        LogLevel.Information,
        "Created topic {Topic} with {Partitions} partitions, replication factor {ReplicationFactor}"
    )]
    public static partial void TopicCreated(this ILogger logger, string topic, int partitions, int replicationFactor);

    [LoggerMessage(4003, LogLevel.Warning, "Topic {Topic} is configured to delete events: {Losses}")]
    public static partial void TopicLosesEvents(this ILogger logger, string topic, string losses);

    [LoggerMessage(
        4004,
        LogLevel.Warning,
        "Raised max.message.bytes of topic {Topic} from {Limit} to {Required}, so that the largest event fits"
    )]
    public static partial void TopicSizeLimitRaised(this ILogger logger, string topic, int limit, int required);

    [LoggerMessage(
        4005,
        LogLevel.Warning,
        "Could not raise max.message.bytes of topic {Topic} from {Limit}: {Reason}. Larger events are not published. "
            + "Set it to at least {Required} and restart this process"
    )]
    public static partial void TopicSizeLimitTooLow(
        this ILogger logger,
        string topic,
        int limit,
        string reason,
        int required
    );

    [LoggerMessage(
        4006,
        LogLevel.Error,
        "Topic {Topic} rejected an event as too large, and {Pending} events wait in the spool. "
            + "Set max.message.bytes of the topic to at least {Required}"
    )]
    public static partial void EventRejectedAsTooLarge(this ILogger logger, string topic, int pending, int required);

    [LoggerMessage(4007, LogLevel.Warning, "Ignored Bus:Kafka:{Name}, because the event producer requires {Value}")]
    public static partial void ProducerSettingIgnored(this ILogger logger, string name, string value);

    [LoggerMessage(
        4010,
        LogLevel.Warning,
        "Truncated a partially written record at the end of spool {Path}; "
            + "saved the {Bytes} bytes in a .torn file next to it"
    )]
    public static partial void SpoolTruncated(this ILogger logger, string path, long bytes);

    [LoggerMessage(
        4011,
        LogLevel.Information,
        "Opened spool {Path} of producer {Producer} at sequence {Sequence} with {Pending} pending events"
    )]
    public static partial void SpoolOpened(
        this ILogger logger,
        string path,
        string producer,
        long sequence,
        int pending
    );

    [LoggerMessage(
        4012,
        LogLevel.Warning,
        "Found newer events of producer {Producer} in the event topic than in the spool, which was restored "
            + "from a copy; continuing as {NewProducer}"
    )]
    public static partial void SpoolOutdated(this ILogger logger, string producer, string newProducer);

    [LoggerMessage(4013, LogLevel.Information, "Found {Found} of {Pending} pending events in the event topic")]
    public static partial void PendingEventsFound(this ILogger logger, int found, int pending);

    [LoggerMessage(4014, LogLevel.Information, "The credentials for the event topic changed; reconnecting")]
    public static partial void BusCredentialsChanged(this ILogger logger);

    [LoggerMessage(4015, LogLevel.Warning, "Failed to read the credentials for the event topic: {Reason}")]
    public static partial void BusCredentialsUnreadable(this ILogger logger, string reason);

    [LoggerMessage(4016, LogLevel.Warning, "TLS or authentication failed for the event topic: {Reason}")]
    public static partial void BusAuthenticationFailed(this ILogger logger, string reason);

    [LoggerMessage(
        4020,
        LogLevel.Information,
        "Connected to the event topic as producer {Producer} with {Pending} pending events"
    )]
    public static partial void BusConnected(this ILogger logger, string producer, int pending);

    [LoggerMessage(
        4021,
        LogLevel.Warning,
        "Failed to publish to the event topic; {Pending} events remain in the spool; retrying in {PauseMs} ms"
    )]
    public static partial void BusFailed(this ILogger logger, Exception exception, int pending, long pauseMs);

    [LoggerMessage(4022, LogLevel.Warning, "Stopped with {Pending} unconfirmed events in the spool")]
    public static partial void StoppedWithPending(this ILogger logger, int pending);

    [LoggerMessage(4023, LogLevel.Warning, "The event cluster is unavailable, so events stay in the spool: {Reason}")]
    public static partial void EventClusterUnavailable(this ILogger logger, string reason);

    [LoggerMessage(
        4024,
        LogLevel.Information,
        "Loaded the credentials for the event cluster at {BootstrapServers}, whose topic has the id {TopicId}"
    )]
    public static partial void BusTargetChanged(this ILogger logger, string bootstrapServers, string topicId);

    [LoggerMessage(
        4025,
        LogLevel.Error,
        "Topic {Topic} was recreated, so the audit log has lost its earlier events. Its id was {PreviousId} and is "
            + "now {TopicId}"
    )]
    public static partial void TopicRecreated(this ILogger logger, string topic, string previousId, string topicId);

    [LoggerMessage(4030, LogLevel.Information, "Acquired partitions {Partitions}")]
    public static partial void PartitionsAssigned(this ILogger logger, string partitions);

    [LoggerMessage(4031, LogLevel.Information, "Released partitions {Partitions}")]
    public static partial void PartitionsRevoked(this ILogger logger, string partitions);

    [LoggerMessage(4032, LogLevel.Warning, "Lost partitions {Partitions} and canceled their running handlers")]
    public static partial void PartitionsLost(this ILogger logger, string partitions);

    [LoggerMessage(
        4033,
        LogLevel.Warning,
        "Skipped the record at partition {Partition}, offset {Offset}, because it is not a valid event: {Reason}"
    )]
    public static partial void EventUndecodable(this ILogger logger, int partition, long offset, string reason);

    [LoggerMessage(
        4034,
        LogLevel.Warning,
        "Attempt {Attempt} to handle event {EventId} of {ResourceKey} failed and will be retried"
    )]
    public static partial void HandlingFailed(
        this ILogger logger,
        Exception exception,
        int attempt,
        string eventId,
        string resourceKey
    );

    [LoggerMessage(4035, LogLevel.Warning, "The event consumer failed; restarting it in {PauseMs} ms")]
    public static partial void PumpFailed(this ILogger logger, Exception exception, long pauseMs);

    [LoggerMessage(4039, LogLevel.Warning, "Abandoned a consumer that did not close within {TimeoutMs} ms")]
    public static partial void ConsumerCloseTimedOut(this ILogger logger, long timeoutMs);

    [LoggerMessage(4036, LogLevel.Debug, "Failed to store the offsets of partitions {Partitions}: {Reason}")]
    public static partial void OffsetRejected(this ILogger logger, string partitions, string reason);

    [LoggerMessage(4037, LogLevel.Warning, "Failed to consume from the event topic: {Reason}")]
    public static partial void ConsumeFailed(this ILogger logger, string reason);

    [LoggerMessage(4038, LogLevel.Debug, "Failed to query the partition count of the event topic: {Reason}")]
    public static partial void PartitionCountQueryFailed(this ILogger logger, string reason);
}
