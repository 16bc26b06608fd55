namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>What a continuous backup copies, and how. Immutable.</summary>
public sealed record BackupSettings
{
    /// <summary>
    /// Identifies the only writer of the storage location. Another owner is rejected, unless it is the same KafkaBackup
    /// of a recreated cluster that has the same topics.
    /// </summary>
    public required string Owner { get; init; }

    public NameSelection Topics { get; init; } = new();

    public NameSelection Groups { get; init; } = new();

    /// <summary>The topics in which schema registries store schemas. They are always copied, and read last.</summary>
    public IReadOnlyList<string> SchemaTopics { get; init; } = [];

    /// <summary>The time between the starts of two checkpoints.</summary>
    public TimeSpan Interval { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>How long a checkpoint stays recoverable. Null keeps everything.</summary>
    public TimeSpan? Retention { get; init; }

    /// <summary>Whether blocks are compressed with Zstandard.</summary>
    public bool Compress { get; init; } = true;

    /// <summary>The limit on record bytes that all shards together read from Kafka. Null for no limit.</summary>
    public long? MaxBytesPerSecond { get; init; }

    /// <summary>The base URL of each shard, starting with the coordinator. Empty if there is only one shard.</summary>
    public IReadOnlyList<string> Shards { get; init; } = [];

    /// <summary>Null if no drills are scheduled.</summary>
    public DrillSettings? Drill { get; init; }
}
