namespace GitOpsKafka.Core.Ports;

/// <summary>
/// Thrown when an event could not be stored durably, because the spool is in use, full or broken, or the event is too
/// large. No event of the batch was published.
/// </summary>
public class SpoolException(string message, Exception? inner = null) : Exception(message, inner)
{
    /// <summary>Whether the spool has reached its limit, because the event topic does not confirm its events.</summary>
    public bool IsFull { get; init; }
}
