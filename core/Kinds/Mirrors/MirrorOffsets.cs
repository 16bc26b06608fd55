namespace GitOpsKafka.Core.Kinds.Mirrors;

/// <summary>The offsets of a mirror's partitions in one cluster. Immutable.</summary>
/// <param name="Partitions">The copied partitions that exist, by their names in the source.</param>
/// <param name="Groups">The selected consumer groups, by id.</param>
public sealed record MirrorOffsets(
    IReadOnlyDictionary<PartitionId, OffsetRange> Partitions,
    IReadOnlyDictionary<string, GroupOffsets> Groups
)
{
    /// <summary>The selected groups that the worker may not describe.</summary>
    public IReadOnlyList<string> Denied { get; init; } = [];

    /// <summary>The selected share and streams groups that read a copied topic, which MirrorMaker ignores.</summary>
    public IReadOnlyList<string> Unsupported { get; init; } = [];
}

/// <summary>A consumer group in one cluster. Immutable.</summary>
/// <param name="Committed">The committed offsets in the copied partitions, by their names in the source.</param>
public sealed record GroupOffsets(IReadOnlyDictionary<PartitionId, long> Committed, bool HasMembers);
