namespace GitOpsKafka.Platform.BackupProtocol;

/// <summary>Offsets that Kafka deleted before the backup copied them. Immutable.</summary>
/// <param name="FromOffset">The first missing offset.</param>
/// <param name="ToOffset">The offset after the last missing one.</param>
public sealed record BackupGap(string Topic, int Partition, long FromOffset, long ToOffset, DateTimeOffset DetectedAt);
