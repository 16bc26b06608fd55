namespace GitOpsKafka.Backup.Capture;

/// <summary>The checkpoint of a round, and what it means for the next round. Immutable.</summary>
/// <param name="HasBacklog">Whether the round ended while a readable partition or a new base was still behind.</param>
/// <param name="HasNewFailure">Whether a partition failed that the previous round could read.</param>
internal sealed record RoundResult(Checkpoint Checkpoint, bool HasBacklog, bool HasNewFailure);
