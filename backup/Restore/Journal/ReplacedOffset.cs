namespace GitOpsKafka.Backup.Restore.Journal;

/// <summary>An offset that a group had in a target topic before the restore committed another one. Immutable.</summary>
internal sealed record ReplacedOffset(string Group, string Topic, int Partition, long Offset);
