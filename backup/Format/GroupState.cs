namespace GitOpsKafka.Backup.Format;

/// <summary>The committed offsets of a consumer group at a checkpoint. Immutable.</summary>
internal sealed record GroupState(string Name, IReadOnlyList<GroupOffset> Offsets);

/// <summary>A committed offset. Immutable.</summary>
/// <param name="Topic">The name of a topic in the same checkpoint.</param>
/// <param name="Offset">The next offset that the group reads, in the source partition.</param>
internal sealed record GroupOffset(string Topic, int Partition, long Offset, string? Metadata = null);
