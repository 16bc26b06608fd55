using System.Text.Json.Serialization;

namespace GitOpsKafka.Backup.Restore.Journal;

/// <summary>
/// The steps that a restore must not repeat. It does not count records, because the end offsets in Kafka do.
/// Immutable.
/// </summary>
internal sealed record StoredProgress
{
    /// <summary>Counts the stored versions from 1. It is 0 if none is stored.</summary>
    public long Version { get; init; }

    /// <summary>The topics that were found empty, by their target names.</summary>
    public ImmutableDictionary<string, StartedTopic> Topics { get; init; } =
        ImmutableDictionary<string, StartedTopic>.Empty;

    /// <summary>One offset of each group whose own offsets the restore has overwritten.</summary>
    public IReadOnlyList<ReplacedOffset> ReplacedOffsets { get; init; } = [];

    /// <summary>Whether only the removal of the fence remains.</summary>
    [JsonPropertyName("committed")]
    public bool IsCommitted { get; init; }
}
