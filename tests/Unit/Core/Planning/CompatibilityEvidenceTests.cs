using GitOpsKafka.Core.Kinds.Schemas;
using static GitOpsKafka.Core.Resources.SchemaCompatibility;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

/// <summary>Tests what the results under one compatibility level prove about another level.</summary>
public sealed class CompatibilityEvidenceTests
{
    /// <summary>
    /// Tries every combination of readable directions for two versions, with a registry that tests the requested
    /// version and with one that tests all versions under a transitive level, as Karapace does.
    /// </summary>
    [Fact]
    public void Conclusion_is_never_wrong_and_the_current_level_always_has_one()
    {
        var levels = Enum.GetValues<SchemaCompatibility>();
        var cases =
            from tested in levels
            from level in levels
            from breaks in Enumerable.Range(0, 16)
            from registry in Enumerable.Range(0, 2)
            select (tested, level, breaks, TestsAll: registry == 1 && IsTransitive(tested));
        foreach (var (tested, level, breaks, testsAll) in cases)
        {
            var failed = CompatibilityEvidence
                .VersionsFor(level, [1, 2])
                .Where(version => testsAll ? !Accepts(tested, breaks) : !Passes(tested, breaks, version))
                .Cast<int?>()
                .FirstOrDefault();

            var conclusion = new CompatibilityEvidence(tested, [1, 2], failed).Meets(level);

            if (conclusion is not null || tested == level)
                Assert.True(conclusion == Accepts(level, breaks), $"{tested} {level} {breaks} {testsAll}");
        }
    }

    [Theory]
    [InlineData(Backward, 2, Full, false)]
    [InlineData(Full, null, Forward, true)]
    [InlineData(Backward, 1, BackwardTransitive, false)]
    [InlineData(Backward, null, Full, null)]
    public void Result_carries_over_to_a_stricter_or_weaker_level(
        SchemaCompatibility tested,
        int? failed,
        SchemaCompatibility level,
        bool? expected
    ) => Assert.Equal(expected, new CompatibilityEvidence(tested, [1, 2], failed).Meets(level));

    private static bool IsTransitive(SchemaCompatibility level) =>
        level is BackwardTransitive or ForwardTransitive or FullTransitive;

    private static bool Accepts(SchemaCompatibility level, int breaks) =>
        Passes(level, breaks, 2) && (!IsTransitive(level) || Passes(level, breaks, 1));

    /// <param name="breaks">Two bits for each version: whether the schema breaks it backward, and forward.</param>
    private static bool Passes(SchemaCompatibility level, int breaks, int version)
    {
        var directions = level switch
        {
            Backward or BackwardTransitive => 1,
            Forward or ForwardTransitive => 2,
            Full or FullTransitive => 3,
            _ => 0,
        };
        return ((breaks >> (2 * (version - 1))) & directions) == 0;
    }
}
