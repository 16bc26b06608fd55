namespace GitOpsKafka.Cli.Offline;

/// <summary>
/// Corrects a base whose own last change is denied, blocked or delayed. A resource returns to its previous version only
/// if the planned manifests revert or release that change, so that unrelated pull requests do not fail.
/// </summary>
internal sealed class WithheldChanges(AssumedPlanner planner)
{
    public PlanBase Correct(PlanBase applied, Revision planned)
    {
        List<string> notices = [.. applied.Unchecked];
        try
        {
            if (applied.Previous is { } previous)
                applied = applied with { State = Rewind(applied, previous, planned, notices) };
        }
        catch (KubernetesApiException failure)
        {
            notices.Add($"only a live plan knows whether the last change of the base is applied ({failure.Message})");
        }

        return applied with
        {
            Unchecked = notices,
        };
    }

    private ObservedState Rewind(PlanBase applied, Revision previous, Revision planned, List<string> notices)
    {
        var withheld = planner.Preview(previous, applied.Revision).Withheld;
        if (withheld.Count == 0)
            return applied.State;
        // A removed policy still blocks until its removal is applied, so the other planned changes count as live here.
        var live = AssumedPlanner.WithVersions(planned, previous, withheld.Keys);
        var remaining = planner.Preview(live, planned).Withheld;
        foreach (var (key, withholding) in withheld)
        {
            var fact = $"{key}: its change after commit {previous.Commit.ShortSha} appears to be {withholding.Reason}";
            if (!remaining.ContainsKey(key))
                notices.Add($"{fact}, so the plan assumes that the version of that commit is still live");
            else if (AssumedPlanner.HashOf(planned, key) != AssumedPlanner.HashOf(applied.Revision, key))
                notices.Add($"{fact}, but the plan assumes that it is applied; check it with a live plan");
        }

        var released = withheld.Keys.Except(remaining.Keys);
        return planner.Assume(AssumedPlanner.WithVersions(applied.Revision, previous, released), planned);
    }
}
