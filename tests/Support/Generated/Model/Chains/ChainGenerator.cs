using GitOpsKafka.Tests.Support.Generated.Model.Chains.Moves;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Support.Generated.Model.Chains;

/// <summary>Composes histories from the moves in <see cref="Move"/>. A seed always gives the same result.</summary>
internal static class ChainGenerator
{
    private const int MaxAttempts = 200;
    private const int AttemptsPerMove = 12;
    private const int ChainsPerSubject = 2;
    private const int MovesPerSubjectChain = 6;

    public static GeneratedHistory Generate(int seed, ChainScope scope = ChainScope.Simulator) =>
        Compose(seed, scope).Build();

    public static ChainRecipe Compose(int seed, ChainScope scope = ChainScope.Simulator)
    {
        var dice = DiceOf(seed);
        var recipe = new ChainRecipe($"chain-{seed}", scope, ChainPlatforms.Pick(dice, scope));
        var steps = scope == ChainScope.Simulator ? dice.Between(4, 9) : dice.Between(3, 5);
        return AddMoves(recipe, Move.All, steps, dice);
    }

    /// <summary>Composes commits that may be pushed before the earlier ones are applied, and no incidents.</summary>
    public static ChainRecipe ComposeOverlapping(int seed)
    {
        var dice = DiceOf(seed);
        var recipe = new ChainRecipe(
            $"overlapping-{seed}",
            ChainScope.Simulator,
            ChainPlatforms.PickForOverlapping(dice)
        );
        return AddMoves(recipe, Move.Overlapping, dice.Between(2, 5), dice);
    }

    /// <summary>
    /// Returns a short history for each move, platform and kind of target, such as
    /// <c>move-rename-external-KafkaTopic</c>. A move that needs an earlier commit follows a rename.
    /// </summary>
    public static IEnumerable<GeneratedHistory> ForEachMove() => ForMoves(Move.All);

    /// <summary>Returns the part of <see cref="ForEachMove"/> that plays these moves.</summary>
    public static IEnumerable<GeneratedHistory> ForMoves(IEnumerable<Move> moves) =>
        from move in moves
        from platform in ChainPlatforms.Smallest
        where (platform.Name == "replicated") == move.Name.StartsWith("lose-", StringComparison.Ordinal)
        from recipe in RecipesOf(move, platform.Name, platform.Tree).DistinctBy(recipe => recipe.Name)
        select recipe.Build();

    /// <summary>
    /// Returns chains that only edit fields of one resource, such as <c>KafkaTopic/single-node/3</c>. Every subject of
    /// every baseline has such chains, so a new kind needs only a baseline.
    /// </summary>
    public static IEnumerable<ChainRecipe> ForEachSubject() =>
        Baselines
            .All.SelectMany(baseline =>
                baseline.Subjects.SelectMany(subject => Enumerable.Repeat((baseline, subject), ChainsPerSubject))
            )
            .Select((start, index) => ComposeEdits(start.baseline, start.subject, index + 1));

    /// <summary>Scrambles the seed, because consecutive seeds give related first numbers.</summary>
    private static Dice DiceOf(int seed) => new(unchecked(seed * seed * 7919) ^ seed);

    /// <summary>Adds random moves until the given number of steps follows the installation.</summary>
    private static ChainRecipe AddMoves(ChainRecipe recipe, ImmutableArray<Move> moves, int steps, Dice dice)
    {
        ImmutableArray<Move> weighted = [.. moves.SelectMany(move => Enumerable.Repeat(move, move.Weight))];
        var chain = recipe.Install();
        for (var attempt = 0; attempt < MaxAttempts && chain.Steps.Count + chain.FollowUps.Count <= steps; attempt++)
        {
            var move = dice.OneOf(weighted.AsSpan());
            var moveSeed = dice.Random.Next();
            if (ChainRecipe.Play(chain, move, moveSeed) is not { } next)
                continue;
            chain = next;
            recipe = recipe with { Moves = recipe.Moves.Add((move, moveSeed)) };
        }

        return recipe;
    }

    private static ChainRecipe ComposeEdits(Baseline baseline, ResourceKey subject, int seed)
    {
        var edit = new Move("edit-subject", 1, (chain, dice) => EditMoves.EditSubject(chain, subject, dice));
        var random = DiceOf(seed).Random;
        var name = $"{subject.Kind}/{baseline.Name}/{seed}";
        return new ChainRecipe(name, ChainScope.Simulator, ChainPlatforms.Of(baseline))
        {
            Moves = [.. Enumerable.Range(0, MovesPerSubjectChain).Select(_ => (edit, random.Next()))],
        };
    }

    private static IEnumerable<ChainRecipe> RecipesOf(Move move, string name, WorkTree platform)
    {
        var rename = Move.All.Single(candidate => candidate.Name == "rename");
        var empty = new ChainRecipe("", ChainScope.Simulator, platform);
        var installed = empty.Install();
        for (var attempt = 1; attempt <= AttemptsPerMove; attempt++)
        {
            var seed = attempt * attempt * 7919;
            var moves = empty.Moves.Add((move, seed));
            var chain = ChainRecipe.Play(installed, move, seed);
            if (chain is null && move.NeedsHistory && ChainRecipe.Play(installed, rename, seed) is { } renamed)
            {
                moves = moves.Insert(0, (rename, seed));
                chain = ChainRecipe.Play(renamed, move, seed);
            }

            if (chain is not null)
                yield return empty with
                {
                    Name = $"move-{move.Name}-{name}-{chain.Focus?.Split('/')[0]}",
                    Moves = moves,
                };
            if (chain is not null && !move.DependsOnKind)
                yield break;
        }
    }
}
