namespace GitOpsKafka.Backup.Format.Packs;

/// <summary>Names the object that describes the checkpoints from First to Last inclusive. Immutable.</summary>
/// <param name="IsCatalog">If false, the source is one checkpoint, or a series of missing ones.</param>
internal readonly record struct SegmentSource(long First, long Last, bool IsCatalog)
{
    public string Key => IsCatalog ? ObjectKeys.Catalog(First, Last) : ObjectKeys.Checkpoint(First);
}
