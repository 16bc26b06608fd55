namespace GitOpsKafka.Backup.Restore;

/// <summary>The position of a consumer group in a restored partition. Immutable.</summary>
/// <param name="SourceOffset">The offset that the group had committed.</param>
/// <param name="RecordsBefore">
/// The number of restored records with a lower source offset. The group resumes this far after the first record.
/// </param>
internal sealed record PlannedOffset(
    string Group,
    int Partition,
    long SourceOffset,
    string? Metadata,
    long RecordsBefore
);
