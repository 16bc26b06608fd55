namespace GitOpsKafka.Platform.BackupProtocol;

/// <summary>Offsets in which the newest recovery point is known to be wrong. Immutable.</summary>
/// <param name="ToOffset">The offset after the last affected one.</param>
/// <param name="Problem"><c>Missing</c>, <c>Differing</c>, <c>Surplus</c> or <c>Damaged</c>.</param>
public sealed record BackupDefect(
    string Topic,
    int Partition,
    long FromOffset,
    long ToOffset,
    string Problem,
    DateTimeOffset DetectedAt
)
{
    /// <summary>Returns the reason under which a problem is reported.</summary>
    public static string ReasonOf(string problem) =>
        problem == "Damaged" ? BackupReasons.BackupCorrupt : BackupReasons.SourceMismatch;
}
