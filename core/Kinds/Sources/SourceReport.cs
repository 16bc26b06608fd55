namespace GitOpsKafka.Core.Kinds.Sources;

/// <summary>The reconciler's current information about a source that it tracks. Immutable.</summary>
public sealed record SourceReport
{
    /// <summary>The reason why the last read of the repository failed, or null if it succeeded.</summary>
    public BlockReason? Error { get; init; }

    /// <summary>Whether the error can be fixed only by changing the spec or the name of the source.</summary>
    public bool IsErrorPermanent { get; init; }

    /// <summary>Why the changes of <see cref="Active"/> were not requested, or null if they were.</summary>
    public BlockReason? PassFailure { get; init; }

    /// <summary>The tokens of the <see cref="UpdateConfirmation"/>, separated by spaces; null for none.</summary>
    public string? ConfirmedUpdates { get; init; }

    /// <summary>The revision of the latest commit, or null if no commit has been read yet.</summary>
    public Revision? Latest { get; init; }

    /// <summary>The latest valid revision, or null if there is none.</summary>
    public Revision? Active { get; init; }

    /// <summary>
    /// The changes that are blocked because another source owns the resource. See <see cref="SourceOwnership"/>.
    /// </summary>
    public ImmutableArray<Change> HeldByOtherSources { get; init; } = [];

    /// <summary>Whether the plan of <see cref="Active"/> has no changes left.</summary>
    public bool IsApplied { get; init; }

    /// <summary>The resources of <see cref="Active"/> that do not exist; null if they could not be checked.</summary>
    public ImmutableArray<MissingResources>? Missing { get; init; }

    public bool IsSuspended { get; init; }

    /// <summary>The last handled request to reconcile the source, or null if there has been none.</summary>
    public HandledRequest? HandledRequest { get; init; }

    /// <summary>The time of the last successful read of the repository, or null if there has been none.</summary>
    public DateTimeOffset? ReadAt { get; init; }
}
