using System.Collections.Immutable;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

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
    /// <inheritdoc cref="Loop.PlannedRevision.Risks"/>
    public ImmutableSortedSet<RiskClass> Risks { get; init; } = [];

    /// <inheritdoc cref="Loop.PlannedRevision.Violations"/>
    public ImmutableDictionary<ResourceKey, ImmutableArray<Violation>> Violations { get; init; } = [];
}
