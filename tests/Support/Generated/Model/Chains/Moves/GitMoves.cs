namespace GitOpsKafka.Tests.Support.Generated.Model.Chains.Moves;

/// <summary>The moves that are about commits instead of resources.</summary>
internal static class GitMoves
{
    /// <summary>Returns the repository to its state of one to three commits ago.</summary>
    public static Chain? Revert(Chain chain, Dice dice) => Revert(chain, dice.OneOf(1, 1, 2, 3));

    /// <summary>Reverts up to this number of commits, or returns null if none may be reverted.</summary>
    public static Chain? Revert(Chain chain, int commits)
    {
        var count = Math.Min(commits, chain.RevertibleCommits);
        var earlier = chain.Commits[^(count + 1)];
        if (earlier == chain.Draft || chain.Draft != chain.Commits[^1])
            return null;
        return chain.Change(earlier, count == 1 ? "revert the last commit" : $"revert the last {count} commits");
    }

    /// <summary>Commits an empty repository, which must delete nothing. The next commit restores all files.</summary>
    public static Chain RemoveEverything(Chain chain) =>
        chain.Change(new WorkTree([]), "remove everything").Commit().Change(chain.Draft, "restore everything");

    /// <summary>
    /// Moves a manifest to another file and breaks it. The commits until its repair are rejected, so the repair applies
    /// all their changes together.
    /// </summary>
    public static Chain? MakeTypo(Chain chain, Dice dice)
    {
        if (chain.Typo is not null)
            return null;
        var target = chain.Pick(dice, _ => true)!;
        var text = target.Json.GetRawText();
        var (mistake, content) = dice.OneOf(
            ("an unknown field", target.EditSpec(spec => spec["partitons"] = 3).Json.GetRawText()),
            ("a syntax error", text[..^1]),
            ("two copies", $"---\n{text}\n---\n{text}\n")
        );
        var broken = chain with { Typo = new Typo(target, "team/moved.yaml", content) };
        return broken
            .Note($"move {target.Key} to a file with {mistake}", target)
            .Later(dice.Between(1, 2), "typo", later => (later with { Typo = null }).Note("repair the typo"));
    }
}
