namespace GitOpsKafka.Core.Events;

/// <summary>The newest link in the chain of one producer. The next event continues from it. Immutable.</summary>
/// <param name="Sequence">0 before the first event.</param>
/// <param name="Chain">64 lowercase hex digits; all zeros before the first event.</param>
public sealed record ChainHead(string Producer, long Sequence, string Chain)
{
    /// <summary>Returns the head that precedes the first event of a producer: sequence 0 and 32 zero bytes.</summary>
    public static ChainHead Start(string producer) => new(producer, 0, EventChain.InitialValue);
}
