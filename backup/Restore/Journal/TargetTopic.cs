namespace GitOpsKafka.Backup.Restore.Journal;

/// <summary>A topic that a restore writes. Immutable.</summary>
/// <param name="Configuration">The configuration that the topic has after the restore.</param>
internal sealed record TargetTopic(
    string Name,
    int Partitions,
    int ReplicationFactor,
    IReadOnlyDictionary<string, string> Configuration
)
{
    /// <summary>An estimate of the records that this configuration deletes soon after the restore.</summary>
    public long ExpiringRecords { get; init; }
}
