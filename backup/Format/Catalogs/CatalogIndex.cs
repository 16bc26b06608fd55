namespace GitOpsKafka.Backup.Format.Catalogs;

/// <summary>The document at the end of a catalog, which folds consecutive checkpoints. Immutable.</summary>
/// <param name="Packs">The packs of all its checkpoints, in order.</param>
/// <param name="Sections">One section for each topic that has blocks, in the order of their positions.</param>
internal sealed record CatalogIndex(
    IReadOnlyList<CheckpointInfo> Checkpoints,
    IReadOnlyList<TopicSpan> Topics,
    IReadOnlyList<PackReference> Packs,
    IReadOnlyList<CatalogSection> Sections
);

/// <summary>Locates the frame with the block entries of one topic. Immutable.</summary>
/// <param name="Hash">The SHA-256 hash of the frame, in hexadecimal.</param>
internal sealed record CatalogSection(string TopicId, int Position, int Length, string Hash);
