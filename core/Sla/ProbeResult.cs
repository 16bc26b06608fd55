namespace GitOpsKafka.Core.Sla;

/// <summary>The result of one canary probe. A probe that was not sent has no result. Immutable.</summary>
/// <param name="SentAt">The time at which the canary started the probe.</param>
/// <param name="Broker">
/// The ID of the broker that served the probe or, for a failure, of the broker that did not respond. That can be a
/// follower.
/// </param>
/// <param name="ProduceLatency">The time until the acknowledgment; null if there was none.</param>
/// <param name="EndToEndLatency">The time until the record was consumed; null unless the probe succeeded.</param>
public sealed record ProbeResult(
    DateTimeOffset SentAt,
    int Broker,
    ProbeOutcome Outcome,
    TimeSpan? ProduceLatency,
    TimeSpan? EndToEndLatency
);
