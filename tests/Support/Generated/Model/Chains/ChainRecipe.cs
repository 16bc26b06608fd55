using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Support.Generated.Model.Chains;

/// <summary>
/// A platform and the moves that follow its installation. Any move can be dropped, because a move whose target is gone
/// picks another or does nothing. Immutable.
/// </summary>
internal sealed record ChainRecipe(string Name, ChainScope Scope, WorkTree Platform)
{
    private const double OwnCommitProbability = 0.7;

    public ImmutableList<(Move Move, int Seed)> Moves { get; init; } = [];

    public Chain Install() => new Chain(Scope, Platform).Note("install").Commit();

    /// <summary>Applies a move, usually commits it, and starts the follow-ups that are then due.</summary>
    /// <returns>Null if the move does not apply, or if the product would reject its result.</returns>
    public static Chain? Play(Chain chain, Move move, int seed)
    {
        var dice = new Dice(seed);
        var hasOwnCommit = dice.Chance(OwnCommitProbability);
        if (move.Scope > chain.Scope || move.Apply(chain, dice) is not { } next)
            return null;
        var outcome = next.Validate();
        if (outcome == EditOutcome.Invalid || (outcome == EditOutcome.Denied && !move.MayBeDenied))
            return null;
        // A denial would also stop every move that shared its commit.
        if (!hasOwnCommit && outcome == EditOutcome.Accepted)
            return next;

        next = next.Commit();
        while (next.FollowUps.Find(followUp => followUp.DueAt <= next.Steps.Count) is { } due)
        {
            next = next.Finish(due);
            if (dice.Chance(OwnCommitProbability) || next.Validate() == EditOutcome.Denied)
                next = next.Commit();
        }

        return next;
    }

    /// <summary>Returns the history, which ends after all follow-ups.</summary>
    public GeneratedHistory Build()
    {
        var chain = Moves.Aggregate(Install(), (state, next) => Play(state, next.Move, next.Seed) ?? state).Commit();
        while (chain.FollowUps.MinBy(followUp => followUp.DueAt) is { } next)
            chain = chain.Finish(next).Commit();
        // The prerequisites are derived from files that contain one manifest each.
        var plainSteps = chain.Commits.Select(commit => new HistoryStep("", commit.ToSet().ToFiles()));
        return new GeneratedHistory(Name, Prerequisites.For(plainSteps), [.. chain.Steps]);
    }
}
