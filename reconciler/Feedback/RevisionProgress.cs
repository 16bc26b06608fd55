namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>How far the active revision of a source has been applied. Immutable.</summary>
/// <param name="Problems">The failed and blocked changes, ordered by type and resource.</param>
/// <param name="Unfinished">The resources that have a problem or a change in progress.</param>
internal sealed record RevisionProgress(
    Commit Commit,
    IReadOnlyList<Problem> Problems,
    IReadOnlySet<ResourceKey> Unfinished
)
{
    /// <summary>Whether the revision has no plan, so that nothing is known about its resources.</summary>
    public bool IsPartial { get; init; }

    /// <summary>The differences that are not applied because the mode is Observe. They fail no commit.</summary>
    public IReadOnlyList<Problem> Unapplied { get; init; } = [];

    /// <summary>The deletions that wait for the end of their delay. They fail no commit.</summary>
    public IReadOnlyList<Problem> Scheduled { get; init; } = [];

    /// <summary>The automatic actions that the statuses report. They belong to no commit.</summary>
    public IReadOnlyList<(ResourceKey Resource, ActionSummary Action)> Actions { get; init; } = [];

    /// <summary>The number of changes that follow the scheduled deletions, such as the deletion of a cluster.</summary>
    public int Deferred { get; init; }

    /// <summary>The resources that do not delay the commit, but are not ready or still report a block.</summary>
    public IReadOnlySet<ResourceKey> Unsettled { get; init; } = ImmutableHashSet<ResourceKey>.Empty;

    /// <inheritdoc cref="Loop.PlannedRevision.Risks"/>
    public ImmutableSortedSet<RiskClass> Risks { get; init; } = [];

    /// <inheritdoc cref="Loop.PlannedRevision.Violations"/>
    public ImmutableDictionary<ResourceKey, ImmutableArray<Violation>> Violations { get; init; } = [];
}
