using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Planning.Incremental;

namespace GitOpsKafka.Core.Planning.Blocking;

/// <summary>
/// Plans the start and the end of a <see cref="Hold"/>. A held change applies only the Kubernetes resource and reports
/// the hold in its status. A status that reports a hold that has ended needs one more change, which does the rest.
/// Pure.
/// </summary>
internal static class HoldPlanning
{
    /// <summary>
    /// Returns a planner that holds the changes of another one. Its results are never stored, so the inputs of a hold
    /// need not be inputs of <see cref="IncrementalPlanner"/>.
    /// </summary>
    public static ResourcePlanner Wrap(ResourcePlanner planResource, Revision revision, ObservedState observed)
    {
        var holds = new Holds([revision, .. observed.Others.Revisions], observed);
        if (holds.IsEmpty)
            return planResource;
        return desired =>
        {
            var change = planResource(desired);
            if (holds.OnResource(desired.Value) is not { } hold)
                return change;
            if (change is null && ResourceKinds.Get(desired.Key.Kind) is IHeldKind { StaysReadyWhileHeld: true })
                return null;
            var scaled = Autoscaling.AdoptLiveReplicas(desired, observed.Find(desired.Manifest.Key));
            return PlanHeld(ResourceDifference.Of(scaled, revision.Commit, observed), change, hold, observed);
        };
    }

    /// <summary>
    /// Plans a resource whose status reports a hold, as if the hold has ended. The server differs because the change
    /// was held, which is not drift.
    /// </summary>
    public static Change? PlanRelease(ResourceDifference difference, ObservedState observed)
    {
        if (!CanBeApplied(difference, observed))
            return Planner.PlanOne(difference, observed);
        // The id does not depend on the view of the server, which comes and goes while the change is queued.
        var live = difference.Live!;
        var release = WithId(difference, "release", Hold.ReportedBy(live)!, ReadySince(live), live.Uid);
        var change = Planner.PlanOne(release, observed) ?? release.ToChange([], ExternalDifferences.None, null);
        return change.Cause is Cause.FromDrift && difference.Deltas.IsEmpty
            ? change with
            {
                Operation = ChangeOperation.Update,
                Cause = difference.DesiredStateCause,
            }
            : change;
    }

    /// <param name="change">The change without the hold; null if there is none.</param>
    private static Change? PlanHeld(ResourceDifference difference, Change? change, Hold hold, ObservedState observed)
    {
        if (!CanBeApplied(difference, observed) || (difference.MustApply && change?.Blocked is not null))
            return change;
        var live = difference.Live;
        // A missing parent has precedence in the status. Otherwise the two reasons would replace each other forever.
        if (
            !difference.MustApply
            && (Hold.ReportedBy(live) == hold.Message || MissingParent.HealthOf(live!, observed) is not null)
        )
            return null;
        // The id stays the same from the request until the status reports the hold, and differs for a later hold.
        var held = WithId(
            difference,
            "hold",
            hold.Message,
            live?.IsConditionTrue("Ready") == true ? ReadySince(live) : "",
            difference.ClusterMissingSince ?? difference.ObservedDeletion?.Uid ?? ""
        );
        return held.ToChange([new Effect.WaitFor(hold.Holder)], ExternalDifferences.None, null) with { Hold = hold };
    }

    /// <summary>Returns false if the resource or its parent is being deleted, or another source owns it.</summary>
    private static bool CanBeApplied(ResourceDifference difference, ObservedState observed)
    {
        var desired = difference.Desired;
        var isDeleted = difference.Live is { IsTerminating: true } || (desired.IsUnmanaged && difference.Live is null);
        var parent = ResourceKinds.Get(desired.Key.Kind).ParentOf(desired.Value);
        return !isDeleted
            && !difference.IsOwnedByOtherSource
            && (parent is null || !TerminatingResources.IsBeingDeleted(parent, observed));
    }

    private static ResourceDifference WithId(ResourceDifference difference, params string[] occurrence)
    {
        var desired = difference.Desired;
        var drift = difference.IsManifestApplied ? difference.Deltas : [];
        return difference with
        {
            ChangeId = Planner.Hash([
                desired.IsUnmanaged ? "" : difference.Commit.Sha,
                desired.Key.ToString(),
                desired.Hash,
                .. drift.Select(delta => delta.ToString()),
                .. occurrence,
            ]),
        };
    }

    private static string ReadySince(KubeObject live) =>
        live.ConditionSince("Ready")?.ToString("O", CultureInfo.InvariantCulture) ?? "";
}
