namespace GitOpsKafka.Backup.Format.Catalogs;

/// <summary>Consecutive index entries of a segment, or the place where some are unreadable. Immutable.</summary>
/// <param name="Damage">Null if the entries were read.</param>
/// <param name="TopicIds">The topics that the unreadable entries may belong to.</param>
internal sealed record IndexPart(
    IEnumerable<BlockEntry> Entries,
    DamagedObject? Damage = null,
    IReadOnlySet<string>? TopicIds = null
);
