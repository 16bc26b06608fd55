namespace GitOpsKafka.Core.Events;

/// <summary>
/// An event with its position in the chain and the exact bytes that are sent to the event topic. Immutable.
/// </summary>
public sealed record SealedEvent(EventEnvelope Envelope, ReadOnlyMemory<byte> Bytes)
{
    /// <summary>The chain head from which the next event continues.</summary>
    public ChainHead Head => new(Envelope.Producer, Envelope.Sequence, Envelope.Chain);
}
