namespace GitOpsKafka.Core.Events;

/// <summary>
/// One event as it is stored in the event topic, with its CloudEvents 1.0 attributes and its position in the chain of
/// its producer. Immutable. Source: https://github.com/cloudevents/spec/blob/v1.0.2/cloudevents/spec.md.
/// </summary>
/// <param name="Source">
/// The CloudEvents source, which identifies the publisher, such as <c>/reconciler/orders-platform</c>.
/// </param>
/// <param name="Producer">The name of the chain. A chain is written by one process at a time.</param>
/// <param name="Sequence">The position in the chain. It starts at 1 and has no gaps.</param>
/// <param name="Chain">
/// The SHA-256 of the previous event's chain value (32 zero bytes for the first event) and the canonical form (RFC
/// 8785) of this event without its <c>chain</c> attribute; 64 hex digits.
/// </param>
public sealed record EventEnvelope(
    string Id,
    string Source,
    ResourceKey Subject,
    DateTimeOffset Time,
    PlatformEvent Data,
    string Producer,
    long Sequence,
    string Chain,
    string? TraceParent
);
