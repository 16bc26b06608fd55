using System.Text.Json.Serialization;

namespace GitOpsKafka.Backup.Format.Checkpoints;

/// <summary>The offsets and the configuration of a group at a checkpoint. Immutable.</summary>
internal sealed record GroupState(string Name, IReadOnlyList<GroupOffset> Offsets)
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public GroupKind Type { get; init; }

    /// <summary>The partitions of each topic in which a share group has no start offset. Null for none.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<int>>? Unstarted { get; init; }

    /// <summary>When all offsets were last read, if some are from an earlier checkpoint. Otherwise null.</summary>
    public DateTimeOffset? StaleSince { get; init; }

    /// <summary>The values that the group overrides. Null if there are none, or if they are unreadable.</summary>
    public IReadOnlyDictionary<string, string>? Configuration { get; init; }

    [JsonPropertyName("configurationUnreadable"), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsConfigurationUnreadable { get; init; }

    /// <summary>Returns the names of the topics that the group reads.</summary>
    public IEnumerable<string> ListTopics() => Offsets.Select(offset => offset.Topic).Union(Unstarted?.Keys ?? []);
}

/// <summary>A committed offset. Immutable.</summary>
/// <param name="Topic">The name of a topic in the same checkpoint.</param>
/// <param name="Offset">The next offset that the group reads, in the source partition.</param>
internal sealed record GroupOffset(string Topic, int Partition, long Offset, string? Metadata = null);
