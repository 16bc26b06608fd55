namespace GitOpsKafka.Backup.Restore;

/// <summary>What a restore would write, as far as the store alone determines it. Immutable.</summary>
internal sealed record RestorePlan
{
    /// <summary>The newest checkpoint that the restore reads. The ACLs and the quotas are from this one.</summary>
    public required CheckpointSummary Checkpoint { get; init; }

    /// <summary>The topics, sorted by name. There is at least one.</summary>
    public required IReadOnlyList<PlannedTopic> Topics { get; init; }

    /// <summary>The type and the configuration of the selected groups. The topics have their mapped offsets.</summary>
    public IReadOnlyList<GroupState> GroupStates { get; init; } = [];

    /// <summary>Empty unless ACLs are requested.</summary>
    public IReadOnlyList<AclState> Acls { get; init; } = [];

    /// <summary>Empty unless quotas are requested.</summary>
    public IReadOnlyList<QuotaState> Quotas { get; init; } = [];

    /// <summary>What the user should know before restoring, as complete sentences.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>The missing ranges that the chosen checkpoints do not describe, such as those of a lost one.</summary>
    public IReadOnlyList<MissingRange> Absent { get; init; } = [];

    /// <summary>All ranges that are known to be missing. Only a download reveals a damaged block.</summary>
    public IReadOnlyList<MissingRange> Missing =>
        MissingRange.Join(
            Topics
                .SelectMany(topic => topic.Losses, (_, loss) => loss.Range)
                .Where(range => range.Records != 0)
                .Concat(Absent)
        );

    public long Records => Topics.Sum(topic => topic.Records);

    /// <summary>The size of the records without compression.</summary>
    public long Bytes => Topics.Sum(topic => topic.Bytes);

    /// <summary>The groups that have offsets in any of the topics, sorted by name.</summary>
    public IReadOnlyList<string> Groups =>
        [.. Topics.SelectMany(topic => topic.Groups).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
}
