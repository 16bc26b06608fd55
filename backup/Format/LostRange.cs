namespace GitOpsKafka.Backup.Format;

/// <summary>Offsets of a history whose records cannot be read from the backup. Immutable.</summary>
/// <param name="ToOffset">The offset after the range.</param>
internal sealed record LostRange(HistoryKey History, long FromOffset, long ToOffset, DamagedObject Cause);
