namespace GitOpsKafka.Core.Observation;

/// <summary>The committed offsets of one group, or the start offsets of a share group. Immutable.</summary>
public sealed record GroupPosition(bool HasMembers, IReadOnlyDictionary<PartitionId, StoredOffset> Offsets);

/// <summary>The offset of the next record that a group reads. Immutable.</summary>
/// <param name="Metadata">The text that was committed with the offset; null if there is none.</param>
public sealed record StoredOffset(long Offset, string? Metadata);
