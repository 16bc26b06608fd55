namespace GitOpsKafka.Tests.Support.Bus;

/// <summary>
/// The delivery faults of a simulated bus, as probabilities per event from 0 to 1. All are zero by default, so each
/// event is delivered immediately, once and in order. Immutable.
/// </summary>
public sealed record BusFaults
{
    /// <summary>The probability that an event is delivered again immediately after its first delivery.</summary>
    public double Duplicate { get; init; }

    /// <summary>
    /// The probability that an event and the later events of its key are delayed by up to <see cref="MaxDelay"/>, so
    /// that other keys overtake them.
    /// </summary>
    public double Delay { get; init; }

    public TimeSpan MaxDelay { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// The probability that an event is overtaken by the next event of the same key. Kafka never does this, but a
    /// manual replay can.
    /// </summary>
    public double ReorderWithinKey { get; init; }
}
