namespace GitOpsKafka.Core.Observation;

/// <summary>The offset and the timestamp of a record. Immutable.</summary>
public sealed record TimedOffset(long Offset, DateTimeOffset Timestamp);
