using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>What a restore writes. Immutable.</summary>
public sealed record RestoreSettings
{
    /// <summary>Names the restore in the store. A restore resumes under its ID, and completes only once.</summary>
    public required string Id { get; init; }

    public RestorePoint Point { get; init; } = new();

    /// <summary>Selects topics by their names in the backup.</summary>
    public NameSelection Topics { get; init; } = new();

    public IReadOnlyList<TopicRename> Rename { get; init; } = [];

    /// <summary>The consumer groups whose offsets in the restored topics are committed.</summary>
    public NameSelection Groups { get; init; } = new();

    public ActiveGroups ActiveGroups { get; init; }

    /// <summary>Whether the backed-up ACLs are created. Existing ACLs are never removed.</summary>
    public bool Acls { get; init; }

    /// <summary>Whether the backed-up quotas are set.</summary>
    public bool Quotas { get; init; }

    /// <summary>Whether schema topics are restored, or checked if they already have records.</summary>
    public bool Schemas { get; init; } = true;

    /// <summary>Whether DENY ACLs keep clients away from the topics. The restore must then be a super user.</summary>
    public bool Fence { get; init; } = true;

    /// <summary>Whether the restore runs although the target's retention or compaction would delete records.</summary>
    /// <remarks>It is omitted if false, because any change of the job file restarts a running restore.</remarks>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AcceptRecordLoss { get; init; }

    /// <summary>The codec with which brokers compress the records. Null for the topic's own compression.type.</summary>
    public string? Compression { get; init; }

    /// <summary>The limit on record bytes that are written to Kafka or read back. Null for no limit.</summary>
    public long? MaxBytesPerSecond { get; init; }
}
