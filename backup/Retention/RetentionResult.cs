namespace GitOpsKafka.Backup.Retention;

/// <summary>The result of one run of <see cref="BackupRetention"/>. Immutable.</summary>
/// <param name="First">The oldest complete checkpoint that is retained. Null if there is none.</param>
/// <param name="DeletedObjects">The number of checkpoints, packs and catalogs that the run deleted.</param>
/// <param name="PinnedBy">The IDs of the unfinished restores because of which nothing was deleted.</param>
internal sealed record RetentionResult(CheckpointInfo? First, int DeletedObjects, IReadOnlyList<string> PinnedBy)
{
    /// <summary>The damaged objects that the run found, including those that it replaced from their copies.</summary>
    public IReadOnlyList<DamagedObject> Damaged { get; init; } = [];
}
