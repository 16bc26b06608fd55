using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Chains;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Simulation.Generated;

public sealed class ChainGeneratorTests
{
    [Fact]
    public void Seed_always_gives_the_same_chain()
    {
        Assert.Equal(TextOf(ChainGenerator.Generate(7)), TextOf(ChainGenerator.Generate(7)));
        Assert.NotEqual(TextOf(ChainGenerator.Generate(7)), TextOf(ChainGenerator.Generate(8)));
    }

    [Fact]
    public void Every_platform_is_valid()
    {
        foreach (var seed in Enumerable.Range(1, 60))
        {
            var platform = ChainPlatforms.Pick(new Dice(seed), ChainScope.Simulator);
            var result = EditValidator.Check(null, platform.ToSet());
            Assert.True(result.Outcome == EditOutcome.Accepted, string.Join('\n', result.Messages));
        }
    }

    [Fact]
    [Trait("Category", "Soak")]
    public void Every_move_has_a_short_history()
    {
        var names = ChainGenerator.ForEachMove().Select(history => history.Name).ToList();

        Assert.All(Move.All, move =>
            Assert.Contains(names, name => name.StartsWith($"move-{move.Name}-", StringComparison.Ordinal))
        );
    }

    /// <summary>The generator drops a move whose result is invalid, so a broken move would vanish unnoticed.</summary>
    [Fact]
    [Trait("Category", "Soak")]
    public void Every_move_of_overlapping_commits_occurs()
    {
        var played = Enumerable
            .Range(1, 500)
            .SelectMany(seed => ChainGenerator.ComposeOverlapping(seed).Moves)
            .Select(entry => entry.Move.Name);

        Assert.Empty(Move.Overlapping.Select(move => move.Name).Except(played));
    }

    [Fact]
    public void Minimizer_keeps_only_the_moves_that_the_failure_needs()
    {
        var recipe = ChainGenerator.Compose(7);
        var needed = new[] { recipe.Moves[0], recipe.Moves[^2] };

        var minimal = ChainMinimizer.Minimize(recipe, candidate => needed.All(candidate.Moves.Contains));

        Assert.Equal(needed, minimal.Moves);
    }

    private static string TextOf(GeneratedHistory history) =>
        string.Join('\n', history.Steps.SelectMany(step => step.Files.Values.Prepend(step.Description)));
}
