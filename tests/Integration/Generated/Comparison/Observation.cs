using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Integration.Generated.Comparison;

/// <summary>A plan, or a platform at rest, in a form that does not depend on timing. Immutable.</summary>
/// <param name="Moment">The commit, and what was observed.</param>
/// <param name="Facts">The lines of the plan, or the outcomes, writes and problems since the previous rest.</param>
/// <param name="Snapshot">Empty for a plan.</param>
internal sealed record Observation(string Moment, ImmutableSortedSet<string> Facts, PlatformSnapshot Snapshot)
{
    /// <summary>Returns how the real servers differ from this observation of the simulator, one line each.</summary>
    public List<string> FindDifferences(Observation real)
    {
        if (Moment != real.Moment)
            return [$"the real servers are at {real.Moment}"];
        string[] differences =
        [
            .. Facts.Except(real.Facts).Select(fact => $"only simulated: {fact}"),
            .. real.Facts.Except(Facts).Select(fact => $"only real: {fact}"),
            .. SnapshotComparison.Between(Snapshot, real.Snapshot).Select(difference => $"{difference}"),
        ];
        return [.. differences.Where(difference => !InherentDifferences.Contain(difference))];
    }
}
