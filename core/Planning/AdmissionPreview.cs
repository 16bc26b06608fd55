using GitOpsKafka.Core.Planning.Outlines;
using GitOpsKafka.Core.Policies;

namespace GitOpsKafka.Core.Planning;

/// <summary>
/// Predicts the webhook's denials and warnings for the changes of a plan, by running the rules on the live resource and
/// the desired one. The <c>plan</c> command and the reconciler both use it. Pure and thread-safe.
/// </summary>
/// <param name="time">The time of the commit.</param>
public sealed class AdmissionPreview(Plan plan, ObservedState observed, DateTimeOffset time)
{
    /// <summary>
    /// The rules that can make a restart harmful. They include every rule that can deny, because an error that is
    /// tolerated in a live resource can keep a pod from starting.
    /// </summary>
    private static readonly HashSet<string> RestartRules = RuleSet
        .All.Where(rule => rule.ConcernsRestarts || rule.Severity == Severity.Deny)
        .Select(rule => rule.Id)
        .ToHashSet(StringComparer.Ordinal);

    private readonly Lazy<IRelatedResources> _related = new(() => new PlannedRelatedResources(plan, observed));
    private readonly Lazy<IRelatedResources> _live = new(() => new LiveRelatedResources(observed));

    /// <summary>Returns whether the change replaces a live resource with a manifest from a commit.</summary>
    public static bool IsUpdateFromGit(Change change) =>
        change is { Operation: ChangeOperation.Update, Cause: Cause.FromCommit, IsUnmanaged: false }
        && ManifestRisks.FindApply(change) is not null;

    /// <summary>
    /// Returns the violations of a change. A blocked edit keeps its violations, because they apply as soon as the block
    /// ends.
    /// </summary>
    public ImmutableArray<Violation> Of(Change change)
    {
        if (change.Blocked is not null && !IsUpdateFromGit(change))
            return [];
        if (FindLive(change.Key) is { } old)
            return Validate(old, change.Desired?.Value);
        // The commit has validated a new resource, but possibly without the live parent that another source owns.
        return change is { Operation: ChangeOperation.Create, Desired: { } created } && HasLiveParent(created)
            ? Validate(null, created.Value)
                .RemoveAll(violation =>
                    violation.Severity != Severity.Deny && !PolicyRule.Ids.Contains(violation.RuleId)
                )
            : [];
    }

    /// <summary>
    /// Returns the violations that the live resource has without the plan. If the change restarts pods, the result
    /// omits those that make a restart harmful.
    /// </summary>
    public IEnumerable<Violation> FindUnrelated(Change change)
    {
        // A resource that was applied with kubectl already has the edit.
        if (change.IsUnmanaged || FindLive(change.Key) is not { } live)
            return [];
        // Stateless pods restart for a new template without that risk.
        var restarts =
            change.Hazards.Any(hazard => hazard.Risk == RiskClass.Restart)
            || ObjectWrite.In(change.Effects).Any(write => write.TemplateDeltas.Any());
        return RuleSet
            .Validate(new RuleInput(live, live, _live.Value) { Time = time, IsPlanned = true })
            .Violations.Where(violation => !restarts || !RestartRules.Contains(violation.RuleId));
    }

    private ImmutableArray<Violation> Validate(Resource? old, Resource? desired) =>
        RuleSet.Validate(new RuleInput(old, desired, _related.Value) { Time = time, IsPlanned = true }).Violations;

    private bool HasLiveParent(DesiredResource desired) =>
        ResourceKinds.ParentOf(desired.Manifest) is { } parent && observed.Find(parent) is not null;

    /// <summary>
    /// Returns the live resource, or null if it does not exist or this version cannot parse it. In that case, the
    /// decision is left to the webhook.
    /// </summary>
    private Resource? FindLive(ResourceKey key) =>
        observed.Find(key) is { } live && JsonManifest.Check(ResourceKinds.Get(key.Kind), live.Json).IsEmpty
            ? LiveRelatedResources.Read(live)
            : null;
}
