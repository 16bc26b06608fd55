namespace GitOpsKafka.Cli.Offline;

/// <summary>Plans one revision against another that is assumed to be live.</summary>
internal sealed class AssumedPlanner(PlanPolicy policy, TimeProvider time, CancellationToken cancellationToken)
{
    public static string? HashOf(Revision revision, ResourceKey key) => revision.Resources.GetValueOrDefault(key)?.Hash;

    /// <summary>Returns the revision in which some resources have their version from another one.</summary>
    public static Revision WithVersions(Revision revision, Revision other, IEnumerable<ResourceKey> keys)
    {
        var versions = keys.Select(key => KeyValuePair.Create(key, other.Resources[key]));
        return revision with { Resources = revision.Resources.SetItems(versions) };
    }

    /// <summary>Also returns the reason for each update or deletion that would not be applied immediately.</summary>
    public (Plan Plan, Dictionary<ResourceKey, Withholding> Withheld) Preview(Revision live, Revision next)
    {
        var state = Assume(live, next);
        var plan = Planner.Preview(next, state, policy);
        var admission = new AdmissionPreview(plan, state, next.Commit.Time);
        var reasons = new Dictionary<ResourceKey, Withholding>();
        foreach (var change in plan.Changes)
        {
            if (HashOf(live, change.Key) is not { } hash || hash == HashOf(next, change.Key))
                continue;
            if (admission.Of(change).FirstOrDefault(violation => violation.Severity == Severity.Deny) is { } denial)
                reasons[change.Key] = new($"denied by {denial.RuleId}", IsDelay: false);
            else if (change is { IsScheduled: false, Blocked: { } block } && !OrderingBlocks.Contain(block))
                reasons[change.Key] = new($"blocked by {block.Code}", IsDelay: false);
            else if (change.IsScheduled || change.Delay is not null)
                reasons[change.Key] = new("a deletion whose delay may not have ended", IsDelay: true);
        }

        return (plan, reasons);
    }

    public ObservedState Assume(Revision live, Revision next) =>
        AssumedState.Of(live, [.. next.Resources.Values.Select(desired => desired.Hash)], time, cancellationToken);

    /// <summary>Why a change would not be applied immediately.</summary>
    /// <param name="IsDelay">Whether the change proceeds without a further edit.</param>
    public sealed record Withholding(string Reason, bool IsDelay);
}
