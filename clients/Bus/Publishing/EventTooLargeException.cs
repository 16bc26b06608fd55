namespace GitOpsKafka.Clients.Bus.Publishing;

/// <summary>
/// Thrown when events of a batch exceed the size that the brokers accept. No event of the batch was published, so the
/// caller can publish the remaining events again.
/// </summary>
/// <param name="events">All events that are too large.</param>
public sealed class EventTooLargeException(string message, IReadOnlyCollection<PlatformEvent> events)
    : SpoolException(message)
{
    public IReadOnlyCollection<PlatformEvent> Events => events;
}
