namespace GitOpsKafka.Core.Gating;

/// <summary>
/// A user's request to stop until further notice. A suspension and the annotations that pause restarts and hold pods
/// all create one, and differ only in the effects that they cover. Immutable.
/// </summary>
public sealed record Pause(string WaitingFor, string Message) : Denial(Blocker.Pause, WaitingFor, Message)
{
    /// <summary>The only pod that the pause covers; null if it is not limited to a pod.</summary>
    public string? Pod { get; init; }
}
