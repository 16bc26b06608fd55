namespace GitOpsKafka.Reconciler.Loop;

/// <summary>A revision and its plan. Immutable.</summary>
internal sealed record PlannedRevision(Revision Revision, Plan Plan)
{
    /// <summary>The risks of all changes that this process has published for the commit.</summary>
    public ImmutableSortedSet<RiskClass> Risks { get; init; } = [];

    /// <summary>The warnings and denials of those changes. A resource without any is absent.</summary>
    public ImmutableDictionary<ResourceKey, ImmutableArray<Violation>> Violations { get; init; } = [];

    /// <inheritdoc cref="DeclaredDifferences.Unapplied"/>
    public ImmutableDictionary<ResourceKey, BlockReason> Unapplied { get; init; } = [];

    /// <inheritdoc cref="DeclaredDifferences.Uncompared"/>
    public ImmutableHashSet<ResourceKey> Uncompared { get; init; } = [];

    /// <summary>
    /// Returns the result of the reconciler's last pass. A change can be complete before its plan is read, so the
    /// result keeps the risks and violations from the earlier passes of the same commit.
    /// </summary>
    public static PlannedRevision AfterPass(
        Reconciler reconciler,
        Revision revision,
        Plan plan,
        PlannedRevision? previous
    )
    {
        var earlier = previous?.Revision.Commit.Sha == revision.Commit.Sha ? previous : null;
        return new PlannedRevision(revision, plan)
        {
            Risks = (earlier?.Risks ?? []).Union(reconciler.NewRisks),
            Violations = (earlier?.Violations ?? []).SetItems(reconciler.NewViolations),
            Unapplied = reconciler.Differences.Unapplied,
            Uncompared = reconciler.Differences.Uncompared,
        };
    }
}
