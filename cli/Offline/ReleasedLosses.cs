using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Policies;

namespace GitOpsKafka.Cli.Offline;

/// <summary>
/// Finds the edits that may delete records by releasing a change that the base contains but that is not live. The
/// findings are notices, and the plan keeps its state, because a wrong guess about an old commit could hide a risk.
/// </summary>
internal sealed class ReleasedLosses(AssumedPlanner planner, PlanBase applied, Revision planned)
{
    private const string Release = "may release a denied, blocked or delayed change of an older commit";

    /// <summary>Adds a notice for each possible loss of a resource for which the plan shows none.</summary>
    public PlanNotices AddTo(PlanNotices notices, Plan plan)
    {
        var found = FindLoosenedGuards().ToList();
        List<string> skipped = [];
        var waived = planned.Resources.Values.Where(IsWaived).Select(desired => desired.Key).ToList();
        try
        {
            found.AddRange(FindByReplay());
            found.AddRange(waived.SelectMany(FindWaivedLoss));
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            // The renderers rely on the rules, so they can fail in any way for an old version that violates one.
            var gap = $"an older commit cannot be planned: {failure.Message}";
            skipped.Add($"only a live plan knows whether the changes of the base are applied ({gap})");
            found.AddRange(waived.Select(key => Waiver(key, gap)));
        }

        var losses = found.ExceptBy(LossesIn(plan).Select(change => change.Key), loss => loss.Key).ToList();
        var sentences = losses.Select(loss =>
            $"{loss.Key}: {loss.Cause}, so it counts as data loss; rule that out with a live plan (omit --base), "
            + "or review and merge it like an intended loss"
        );
        return notices with
        {
            Unchecked = [.. sentences, .. skipped, .. notices.Unchecked],
            MayLoseData = losses.Count > 0,
        };
    }

    /// <summary>No history clears these edits, because Git shows neither an adoption nor another source.</summary>
    private IEnumerable<Loss> FindLoosenedGuards()
    {
        foreach (var (key, desired) in planned.Resources)
        {
            var old = applied.Revision.Resources.GetValueOrDefault(key);
            if (old?.Hash == desired.Hash)
                continue;
            if (HasNewApproval(desired, old))
                yield return new Loss(key, $"the new value of {MetadataKeys.Approve} {Release}");
            if (old is null)
                continue;
            if (PolicyStrictness.FindWeakened(old.Value, desired.Value).FirstOrDefault() is { } policy)
                yield return new Loss(key, $"removing or weakening the policy {Print.Value(policy.Name)} {Release}");
            if (DeletionDelays.IsShortened(old.Manifest, desired.Manifest))
                yield return new Loss(key, $"the shorter spec.deletionDelay {Release}");
        }
    }

    /// <summary>Any edit can end a block, for example by fixing a denied field next to a lower retention.</summary>
    private List<Loss> FindByReplay()
    {
        if (applied.History.Revisions is not [var live, ..])
            return [];
        // A change can wait for another one of its commit, so the base and the planned manifests get two passes each.
        foreach (var next in applied.History.Revisions.Append(applied.Revision))
            live = Advance(live, next with { Ignored = applied.History.Ignored }, losses: null);
        List<Loss> losses = [];
        if (Replaces(live, applied.Revision))
            Advance(Advance(live, planned, losses), planned, losses);
        return losses;
    }

    /// <summary>Returns what is live after a revision has been reconciled, and after its delays have ended.</summary>
    private Revision Advance(Revision live, Revision next, List<Loss>? losses)
    {
        if (!Replaces(live, next))
            return next;
        var (plan, withheld) = planner.Preview(live, next);
        var blocked = withheld.Keys.Where(key => !withheld[key].IsDelay).ToHashSet();
        losses?.AddRange(
            from change in LossesIn(plan)
            where !blocked.Contains(change.Key)
            select new Loss(change.Key, $"this edit {Release} (risk of {change.Hazards.Last()})")
        );
        return AssumedPlanner.WithVersions(next, live, blocked);
    }

    /// <summary>
    /// A waiver affects only its own resource, but the cause of the block can be outside these manifests. It is
    /// therefore harmless only if no earlier version of the resource would lose data.
    /// </summary>
    private IEnumerable<Loss> FindWaivedLoss(ResourceKey key)
    {
        if (applied.History.Gap is { } gap)
            return [Waiver(key, gap)];
        var versions = applied
            .History.Revisions.Where(revision => revision.Resources.ContainsKey(key))
            .DistinctBy(revision => revision.Resources[key].Hash);
        var losses =
            from version in versions
            let live = AssumedPlanner.WithVersions(planned, version, [key])
            from change in LossesIn(planner.Preview(live, planned).Plan)
            select Waiver(key, $"risk of {change.Hazards.Last()} if commit {version.Commit.ShortSha} is still live");
        return losses.Take(1);
    }

    /// <summary>Returns whether a resource gets a new or longer exception, or is no longer suspended.</summary>
    private bool IsWaived(DesiredResource desired)
    {
        if (applied.Revision.Resources.GetValueOrDefault(desired.Key) is not { } old)
            return false;
        var holdsData = ResourceKinds.Of(desired.Value).Deletion.Risk == RiskClass.DataLoss;
        return (Suspension.IsAnnotated(old.Manifest) && !Suspension.IsAnnotated(desired.Manifest))
            || (holdsData && !ExceptionsOf(desired).All(WasGranted));

        bool WasGranted(RuleException exception) =>
            ExceptionsOf(old)
                .Any(known => known.Rule == exception.Rule && string.CompareOrdinal(known.Until, exception.Until) >= 0);
    }

    private static bool HasNewApproval(DesiredResource desired, DesiredResource? old) =>
        desired.Manifest.Annotation(MetadataKeys.Approve) is { } value
        && value != old?.Manifest.Annotation(MetadataKeys.Approve);

    private static IReadOnlyList<RuleException> ExceptionsOf(DesiredResource desired) =>
        (ResourceKinds.Of(desired.Value) as IProfiledKind)?.ExceptionsOf(desired.Value) ?? [];

    /// <summary>Returns whether a revision updates or deletes a live resource.</summary>
    private static bool Replaces(Revision live, Revision next) =>
        live.Resources.Any(entry => entry.Value.Hash != AssumedPlanner.HashOf(next, entry.Key));

    private static IEnumerable<Change> LossesIn(Plan plan) =>
        plan.Changes.Where(change => change.Risk == RiskClass.DataLoss);

    private static Loss Waiver(ResourceKey key, string detail) =>
        new(key, $"its new exception, or the end of its suspension, {Release} ({detail})");

    private sealed record Loss(ResourceKey Key, string Cause);
}
