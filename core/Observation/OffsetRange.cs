namespace GitOpsKafka.Core.Observation;

/// <summary>The offsets that a consumer can read from a partition. Immutable.</summary>
/// <param name="Start">The first offset that retention has not deleted.</param>
/// <param name="End">The high watermark, which is the offset after the last replicated record.</param>
public sealed record OffsetRange(long Start, long End);
