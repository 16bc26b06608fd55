using GitOpsKafka.Platform.Observation;

namespace GitOpsKafka.Platform.Kinds.Mirrors;

/// <summary>The offsets of a mirror's partitions in one cluster. Immutable.</summary>
/// <param name="Partitions">The copied partitions that exist, by their names in the source.</param>
/// <param name="Groups">The selected consumer groups, by id.</param>
public sealed record MirrorOffsets(
    IReadOnlyDictionary<PartitionId, OffsetRange> Partitions,
    IReadOnlyDictionary<string, GroupOffsets> Groups
);

/// <summary>A consumer group in one cluster. Immutable.</summary>
/// <param name="Committed">The committed offsets in the copied partitions, by their names in the source.</param>
public sealed record GroupOffsets(IReadOnlyDictionary<PartitionId, long> Committed, bool HasMembers);
