namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>
/// Whether a backup covers a topic that a change deletes. The property names are part of the JSON form of a plan.
/// Immutable.
/// </summary>
/// <param name="Covered">Whether a backup has the topic and is still copying it.</param>
/// <param name="Backup">The KafkaBackup that selects the topic; null if none does.</param>
/// <param name="RecoverableUntil">The time of the last checkpoint that has the topic; null if there is none.</param>
/// <param name="Summary">The same facts and any warnings as text. It does not name the topic.</param>
public sealed record TopicCoverage(
    string Topic,
    bool Covered,
    ResourceKey? Backup,
    DateTimeOffset? RecoverableUntil,
    string Summary
);
