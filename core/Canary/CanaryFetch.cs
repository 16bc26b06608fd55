namespace GitOpsKafka.Core.Canary;

/// <summary>The records that one fetch returned. Immutable.</summary>
/// <param name="LogStartOffset">The first offset that retention has not deleted.</param>
/// <param name="Values">
/// The value of each record by offset. Empty if the leader does not serve the requested offset yet.
/// </param>
public sealed record CanaryFetch(long LogStartOffset, ImmutableDictionary<long, string> Values);
