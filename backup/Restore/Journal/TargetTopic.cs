using GitOpsKafka.Clients.Kafka.Protocol.Topics;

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

    /// <summary>Whether the cluster lacks the <see cref="TopicConfigs.TimestampKeys"/>.</summary>
    public bool HasLegacyTimestamps { get; init; }

    /// <summary>Returns the configuration that the topic has while it is restored.</summary>
    public Dictionary<string, string> WithOverlay(string? compression) =>
        TopicConfigs.WithOverlay(Configuration, compression, HasLegacyTimestamps);

    public NewTopic ToNew(IReadOnlyDictionary<string, string> config) =>
        new(Name, Partitions, ReplicationFactor, config);
}
