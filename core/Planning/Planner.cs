using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Planning.Incremental;
using GitOpsKafka.Core.Policies;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Planning;

/// <summary>
/// Decides what must change. The planner is pure: it uses no clock or I/O, and equal inputs produce a byte-identical
/// plan. The reconciler plans a whole revision. Before it acts, the worker plans one resource again from a fresh
/// observation. A redelivered event, a crash after the apply and a manual fix therefore all leave nothing to do.
/// </summary>
public static class Planner
{
    /// <summary>
    /// Returns all changes for the revision. By default, work in progress is left to the worker that performs it.
    /// </summary>
    /// <param name="includeInProgress">
    /// Whether to include work in progress, for a caller that monitors it in case its worker has stopped.
    /// </param>
    /// <exception cref="ArgumentException">The revision has errors. Such a revision is never planned.</exception>
    public static Plan Plan(
        Revision revision,
        ObservedState observed,
        PlanPolicy policy,
        bool includeInProgress = false
    )
    {
        ThrowIfInvalid(revision);
        return Assemble(revision, observed, policy, includeInProgress, LiveInventory.Of(revision, observed), desired =>
            PlanResource(desired, revision.Commit, observed, includeInProgress)
        );
    }

    /// <summary>Assembles a plan from its parts, which <see cref="IncrementalPlanner"/> can reuse.</summary>
    internal static Plan Assemble(
        Revision revision,
        ObservedState observed,
        PlanPolicy policy,
        bool includeInProgress,
        LiveInventory inventory,
        ResourcePlanner planResource
    )
    {
        var guarded = Duplicates.Wrap(HoldPlanning.Wrap(planResource, revision, observed), revision, observed);
        // A hold or a shared server can block a resource whose own inputs are unchanged.
        var resources = (guarded == planResource ? inventory.Unsettled : null) ?? revision.Resources.Values;
        planResource = TenantPlanning.Wrap(guarded, revision, observed);
        var ownedElsewhere = SourceOwnership.Plan(resources, revision.Commit, observed);
        var available = observed.Others.IsEmpty
            ? resources
            : SourceOwnership.AvailableResources(resources, observed, ownedElsewhere);
        var approvals = new ApprovalGate(revision, observed);
        var planUnapproved = planResource;
        planResource = desired =>
            planUnapproved(desired) is { } change ? approvals.Release(change) : approvals.PlanAcceptance(desired);
        // The resources are sorted by key, and the sort by kind is stable.
        var desiredChanges = available
            .Select(planResource.Invoke)
            .OfType<Change>()
            .Select(change => PropagatedDeletions.ReplaceIfPending(change, observed))
            .Select(change => ConfirmedDeletions.ReleaseIfAwaited(change, observed))
            .OrderBy(change => ResourceKinds.Rank(change.Key.Kind))
            .ToList();
        var parents = new ParentGate(desiredChanges, observed);
        var sourceBlock = Suspension.CheckSource(revision.Commit.Source, observed);
        var handovers = new Handovers(revision, observed);

        var deletions = Pruning.Plan(inventory, revision, observed, policy, handovers);
        var defaults = SystemDefaults.FindDesired(inventory, revision, observed, policy).ToImmutableArray();
        var risks = new RiskContext(observed, revision);
        var rated = desiredChanges
            .Concat(ownedElsewhere)
            .Concat(UnmanagedPlanning.Plan(inventory, revision.Commit, observed, policy, planResource))
            .Concat(defaults.Select(planResource.Invoke).OfType<Change>())
            .Concat(PropagatedDeletions.Plan(inventory, revision, observed, policy))
            .Concat(deletions)
            .Select(change => TenantPlanning.BlockEarlyRevocation(change, deletions, inventory, observed))
            .Select(change => TenantPlanning.BlockIneffectiveRevocation(change, revision, observed))
            .Select(change => DeletionDelays.OrderUpdate(change, deletions, observed))
            .Select(change => ResourceKinds.Get(change.Key.Kind).CheckAgainstDeletions(change, deletions, observed))
            .Select(change => ManifestRisks.Rate(change, handovers.PredecessorOf(change.Key), risks))
            .Select(change => ResourceKinds.Get(change.Key.Kind).CheckInFullPlan(change, desiredChanges, observed));
        var changes = new PolicyPlanning(revision, observed)
            .Apply(rated)
            .Select(change => Suspension.Apply(change, sourceBlock, observed))
            .Select(change => PolicyGate.Apply(change, policy))
            .Select(approvals.CheckUpdate)
            .Select(change => UnknownHeads.BlockRetry(change, observed))
            .Select(parents.Apply)
            .Where(change => change is not { IsOnlyMove: true, Blocked: not null })
            .Select(WaitingChanges.Describe)
            .Select(change => DeletionDelays.MentionDeadline(change, observed))
            .Select(change => IsBlockUnreported(change, observed) ? change with { IsBlockUnreported = true } : change)
            .Select(change => includeInProgress ? WithRetryState(change, observed) : change)
            .ToImmutableArray();
        return new Plan(Hash(changes.Select(change => change.Id)), changes)
        {
            ResolvedBlocks = ResolvedBlocks.Of(inventory, revision, observed, policy, changes),
            Defaults = defaults,
        };
    }

    /// <summary>Returns the new changes for the revision, and the earlier changes that are not complete.</summary>
    /// <exception cref="ArgumentException">The revision has errors.</exception>
    public static Plan Preview(Revision revision, ObservedState observed, PlanPolicy policy)
    {
        observed = observed with { Consent = Consent.Assume(revision, observed) };
        var all = CommittedParents.Apply(PlanAgainst(observed), observed, PlanAgainst);
        all = CommittedInputs.Apply(all, revision, observed, PlanAgainst);
        // A request that only refreshes a status changes nothing that a reviewer could judge.
        var visible = all.Changes.RemoveAll(change =>
            change is { IsInProgress: false, Blocked: null, Deltas.IsEmpty: true, Effects.IsEmpty: true }
        );
        var changes = visible.RemoveAll(change => change.IsInProgress);
        return all with
        {
            Id = Hash(changes.Select(change => change.Id)),
            Changes = changes,
            Outstanding = OutstandingWork.Of(revision, observed, policy, visible),
        };

        Plan PlanAgainst(ObservedState state) => Plan(revision, state, policy, includeInProgress: true);
    }

    /// <summary>Returns the change for one resource, or null if it needs none.</summary>
    /// <param name="changeId">The id of the change that is being continued; null to compute a new id.</param>
    public static Change? PlanOne(
        DesiredResource desired,
        Commit commit,
        ObservedState observed,
        string? changeId = null
    ) => PlanOne(ResourceDifference.Of(desired, commit, observed) with { ChangeId = changeId }, observed);

    /// <summary>
    /// Returns a change without effects for a resource that already has its manifest. Requesting it stops a worker
    /// that is still trying to apply another manifest. Returns null if the resource has another manifest or source, or
    /// if nothing may be written for it, because the worker also repairs whatever differs.
    /// </summary>
    public static Change? PlanConfirmation(
        DesiredResource desired,
        Commit commit,
        ObservedState observed,
        PlanPolicy policy
    )
    {
        var scaled = Autoscaling.AdoptLiveReplicas(desired, observed.Find(desired.Manifest.Key));
        var difference = ResourceDifference.Of(scaled, commit, observed);
        if (
            difference is not { Live.IsTerminating: false, MustApply: false }
            || Hold.ReportedBy(difference.Live) is not null
        )
            return null;
        var change = difference.ToChange([], ExternalDifferences.None, blocked: null);
        change = Suspension.Apply(change, Suspension.CheckSource(commit.Source, observed), observed);
        return PolicyGate.Apply(change, policy).Blocked is null ? change : null;
    }

    /// <summary>Returns the deletion of a resource that is no longer desired, or null if it no longer exists.</summary>
    public static Change? PlanDelete(ResourceKey key, Commit commit, ObservedState observed) =>
        Pruning.PlanOne(key, commit, observed);

    internal static void ThrowIfInvalid(Revision revision)
    {
        if (!revision.IsValid)
            throw new ArgumentException($"commit {revision.Commit.Sha} has errors", nameof(revision));
    }

    /// <inheritdoc cref="ResourcePlanner"/>
    internal static Change? PlanResource(
        DesiredResource desired,
        Commit commit,
        ObservedState observed,
        bool includeInProgress
    )
    {
        var scaled = Autoscaling.AdoptLiveReplicas(desired, observed.Find(desired.Manifest.Key));
        var difference = ResourceDifference.Of(scaled, commit, observed);
        if (Hold.ReportedBy(difference.Live) is not null)
            return HoldPlanning.PlanRelease(difference, observed);
        if (!difference.IsInProgress)
            return PlanOne(difference, observed) ?? PlanMove(difference);
        return includeInProgress ? PlanInProgress(difference, observed) : null;
    }

    /// <summary>Requests only the record of a new file, to which the console links. It has no effects.</summary>
    private static Change? PlanMove(ResourceDifference difference) =>
        difference is { Live: { IsTerminating: false } live, MustApply: false, Desired.IsUnmanaged: false }
        && ManifestOrigin.HasMoved(difference.Desired, difference.Commit, live)
            ? difference.ToChange([], ExternalDifferences.None, blocked: null) with
            {
                IsOnlyMove = true,
            }
            : null;

    /// <summary>
    /// Plans a resource whose status reports work in progress. An object in a server has a change even if its
    /// server was not observed, because only a worker can settle its status.
    /// </summary>
    private static Change? PlanInProgress(ResourceDifference difference, ObservedState observed)
    {
        var change = PlanOne(difference, observed);
        var live = difference.Live!;
        if (
            Dependencies.IsAppliedInParent(live.Key.Type.Kind)
            && !TerminatingResources.IsBeingDeleted(Dependencies.Of(live), observed)
        )
        {
            change ??= difference.ToChange([], ExternalDifferences.None, null);

            // The server differs because the change is not complete, which is not drift.
            if (change.Cause is Cause.FromDrift)
                change = change with { Operation = ChangeOperation.Update, Cause = difference.DesiredStateCause };
        }

        if (change is null)
            return null;
        return change with
        {
            IsInProgress = true,
            LacksStatus = live.ObservedGeneration is not > 0,
            Step = ReconcileProgress.CurrentStep(live),
            Confirmation = UpdateConfirmation.RequestOf(live),
        };
    }

    private static Change WithRetryState(Change change, ObservedState observed)
    {
        var live = observed.Find(change.Key);
        var resource = change.Desired?.Manifest ?? live;
        return change with
        {
            Failure = live is null ? null : FailedAttempt.Of(live),
            Dependency = resource is null ? change.Key : Dependencies.Of(resource),
        };
    }

    internal static Change? PlanOne(ResourceDifference difference, ObservedState observed)
    {
        var desired = difference.Desired;
        if (difference.IsOwnedByOtherSource)
            return null;
        if (desired.IsUnmanaged && difference.Live is null or { IsTerminating: true })
            return null;
        if (difference.Live is { IsTerminating: true } terminating)
            return TerminatingResources.Plan(difference, terminating);
        var kind = ResourceKinds.Get(desired.Key.Kind);
        var isServerBeingDeleted =
            kind.Category == KindCategory.ServerObject
            && kind.ParentOf(desired.Value) is { } parent
            && TerminatingResources.IsBeingDeleted(parent, observed);
        return isServerBeingDeleted ? null : kind.Plan(difference, observed);
    }

    /// <summary>
    /// Returns whether the status must still report the block. A resource that does not exist or is being deleted has
    /// no status to report it in.
    /// </summary>
    private static bool IsBlockUnreported(Change change, ObservedState observed) =>
        change.Blocked is { } reason
        && ReportedBlock.BelongsInStatus(change.Key, reason)
        && observed.Find(change.Key) is { IsTerminating: false } live
        && ReportedBlock.Of(live)?.Reason != reason;

    /// <summary>Returns a hash of the parts as 40 hex digits.</summary>
    internal static string Hash(IEnumerable<string> parts) =>
        CanonicalJson.Hash(JsonSerializer.SerializeToElement(parts))[..40];
}
