namespace GitOpsKafka.Backup.Format;

/// <summary>Names the object that describes the checkpoints from First to Last inclusive. Immutable.</summary>
internal readonly record struct SegmentSource(long First, long Last, bool IsCatalog)
{
    public string Key => IsCatalog ? ObjectKeys.Catalog(First, Last) : ObjectKeys.Checkpoint(First);
}
