namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>The progress or the result of a restore. Immutable.</summary>
public sealed record RestoreReport
{
    public const int MaxUntouchedTopics = 1000;

    public RestorePhase Phase { get; init; }

    /// <summary>The newest checkpoint that the restore reads. Null until it is planned.</summary>
    public CheckpointSummary? Checkpoint { get; init; }

    public int Topics { get; init; }

    public long TotalRecords { get; init; }

    public long TotalBytes { get; init; }

    public long RestoredRecords { get; init; }

    /// <summary>The number of consumer groups whose offsets have been committed.</summary>
    public int Groups { get; init; }

    public DateTimeOffset? StartedAt { get; init; }

    public DateTimeOffset? FinishedAt { get; init; }

    /// <summary>Whether the store already recorded this restore as completed, so that nothing was written.</summary>
    public bool WasAlreadyCompleted { get; init; }

    /// <summary>Whether the ACLs that deny clients access to the target topics may exist.</summary>
    public bool IsFenced { get; init; }

    /// <summary>Whether an unfinished restore has state in the store, and possibly topics with its overlay.</summary>
    public bool NeedsCleanup { get; init; }

    /// <summary>The ranges that are not restored, because the backup is damaged or incomplete.</summary>
    public IReadOnlyList<MissingRange> Missing { get; init; } = [];

    /// <summary>The first 1,000 topics in the target that match the selection, but that the restore did not write.</summary>
    public IReadOnlyList<string>? UntouchedTopics { get; init; }

    /// <summary>What the user should know about the result, such as gaps in the backup. At most 20.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];
}
