namespace GitOpsKafka.Backup.Format.Catalogs;

/// <summary>Identifies a history: a copy of one partition in which offsets only ascend. Immutable.</summary>
/// <param name="Generation">See <see cref="PartitionState.Generation"/>.</param>
internal readonly record struct HistoryKey(string TopicId, int Partition, long Generation);
