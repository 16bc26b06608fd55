namespace GitOpsKafka.Core.Ports;

/// <summary>Publishes events to the event topic. Thread-safe.</summary>
public interface IEventPublisher
{
    /// <summary>
    /// Publishes the events in order. The task completes when all of them are durable, either in the event topic or,
    /// while Kafka is unavailable, in the local spool. No change is applied before its <c>change.requested</c> event is
    /// durable.
    /// </summary>
    /// <exception cref="SpoolException">The events could not be stored.</exception>
    Task PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken);
}
