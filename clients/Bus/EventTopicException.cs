namespace GitOpsKafka.Clients.Bus;

/// <summary>
/// Thrown when the event topic would not retain events. The process publishes nothing to the topic, and the events stay
/// in the spool.
/// </summary>
/// <param name="risks">All causes, each with its remedy.</param>
public sealed class EventTopicException(string topic, IReadOnlyList<string> risks)
    : Exception($"topic {topic} cannot store the audit log: {string.Join("; ", risks)}");
