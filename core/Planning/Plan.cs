namespace GitOpsKafka.Core.Planning;

/// <summary>
/// All changes that bring the live state to the desired state, in apply order. Equal inputs produce a byte-identical
/// plan. Immutable.
/// </summary>
/// <param name="Id">A hash of the ids of all changes; 40 hex digits.</param>
public sealed record Plan(string Id, ImmutableArray<Change> Changes)
{
    /// <summary>The blocks that are resolved but that a status still reports.</summary>
    public ImmutableArray<ReportedBlock> ResolvedBlocks { get; init; } = [];

    /// <summary>Earlier changes that are not complete. Only <see cref="Planner.Preview"/> sets it.</summary>
    public ImmutableArray<OutstandingWork> Outstanding { get; init; } = [];

    /// <summary>The defaults of the system resources that the source has applied and no longer contains.</summary>
    internal ImmutableArray<DesiredResource> Defaults { get; init; } = [];

    public bool IsEmpty => Changes.IsEmpty;
}
