using System.Text.Json;
using GitOpsKafka.Platform.Identity;
using GitOpsKafka.Platform.Kinds;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Platform.Policies;

/// <summary>
/// Blocks the update that removes a guard while any source has an unacknowledged loss that only this guard covers. The
/// policy is thus the memory of its blocks, including those that no status reports or that another reason hides. Pure.
/// </summary>
/// <param name="planned">All changes of the revision.</param>
internal sealed class GuardRemovals(Revision revision, ObservedState observed, IReadOnlyList<Change> planned)
{
    private readonly LiveRelatedResources _live = new(observed);

    private IEnumerable<Revision> Sources => observed.Others.Revisions.Prepend(revision);

    /// <summary>Marks a change that may take a guard from a resource, and blocks it if necessary.</summary>
    public Change Apply(Change change)
    {
        if (
            change is not { Blocked: null, Desired.Value: { } desired }
            || ResourceKinds.Of(desired) is not IPolicyOwnerKind
            || ManifestRisks.FindPreviousVersion(change, observed) is not { } version
            || LiveRelatedResources.Read(version) is not { } previous
        )
            return change;

        var mayChangeGuard =
            AppliedPolicy.PoliciesOf(previous).Any(policy => policy is { AcknowledgeDataLoss: true })
            && AppliedPolicy.FingerprintOf(previous) != AppliedPolicy.FingerprintOf(desired);
        if (!mayChangeGuard && PolicyStrictness.FindRemovedGuard(previous, desired) is null)
            return change;

        return change with
        {
            MayRemoveGuard = true,
            Blocked = Check(change, previous, desired),
        };
    }

    /// <returns>Why the change must not be applied, or null if it may be.</returns>
    private BlockReason? Check(Change change, Resource previous, Resource desired)
    {
        var after = new OverlaidResources(_live, new RelatedResourceSet([desired], isComplete: false));
        if (FindPendingLosses(LosesGuard).FirstOrDefault() is { } loss)
        {
            return DataLossGuard.BlockRemoval(
                DataLossGuard.FindEnforcing(loss, _live)!,
                $"a change of {loss.Key} may lose data; keep the guard until that change is acknowledged, reverted or "
                    + "applied"
            );
        }

        return
            observed.Others.UncertainSources.FirstOrDefault() is { } uncertain
            && PolicyStrictness.FindRemovedGuard(previous, desired) is { } guard
            ? DataLossGuard.BlockRemoval(
                new AppliedPolicy(guard, previous),
                $"{uncertain} is unread or has errors, and may have a change that loses data; "
                    + "fix or delete that source"
            )
            : null;

        // A tenant whose grant ends can change nothing.
        bool LosesGuard(Resource resource) =>
            resource.Key != change.Key
            && DataLossGuard.FindEnforcing(resource, _live) is not null
            && DataLossGuard.FindEnforcing(resource, after) is null
            && after.FindParent<Resource>(resource) is not null;
    }

    private IEnumerable<Resource> FindPendingLosses(Func<Resource, bool> losesGuard)
    {
        var declared =
            from source in Sources
            from desired in source.Resources.Values
            where losesGuard(desired.Value) && (NeedsAcknowledgement(desired, source) || MayOverwriteData(desired))
            select desired.Value;
        var undeclared =
            from kind in ResourceKinds.All
            from live in observed.OfType(kind.Type).Values.OrderBy(found => found.Key)
            let resource = LiveRelatedResources.Read(live)
            where resource is not null && losesGuard(resource) && MayLoseDataOutsideGit(live, resource)
            select resource;
        return declared.Concat(undeclared);
    }

    /// <summary>Plans the resource by itself, so that no other reason to block it hides its loss.</summary>
    private bool NeedsAcknowledgement(DesiredResource desired, Revision source)
    {
        if (Planner.PlanOne(desired, source.Commit, observed) is not { } change)
            return false;
        var rated = ManifestRisks.Rate(change, predecessor: null, new RiskContext(observed, source));
        return new PolicyPlanning(source, observed).CheckLoss(rated, observed.Find(desired.Manifest.Key)) is not null;
    }

    /// <summary>
    /// Compares a manifest that has not reached its server with that server. Only the worker may find such a loss, so
    /// an unknown server counts as one.
    /// </summary>
    private bool MayOverwriteData(DesiredResource desired)
    {
        var kind = ResourceKinds.Of(desired.Value);
        var live = observed.Find(desired.Manifest.Key);
        if (kind.OverwriteRisk != RiskClass.DataLoss || DataLossGuard.HasAcknowledgement(desired, live))
            return false;
        var isObserved = new ObserveMode(revision, observed).IsActiveFor(desired);
        if (live is { IsStatusCurrent: true } && UnconfirmedStatus.WasLastReady(live) && !isObserved)
            return false;
        if (!kind.IsServerObserved(desired.Manifest, observed))
            return true;
        return kind.AsInServer(desired.Value, observed) is { } actual
            && ManifestRisks.Between(actual, desired.Value, observed).Any(hazard => hazard.Risk == RiskClass.DataLoss);
    }

    /// <summary>Checks a resource that is being deleted, was removed from Git, or has never been in Git.</summary>
    private bool MayLoseDataOutsideGit(KubeObject live, Resource resource)
    {
        if (PropagatedDeletions.IsPending(live))
        {
            return Pruning.PlanOne(resource.Key, revision.Commit, observed) is { } propagated
                && new PolicyPlanning(revision, observed).CheckLoss(propagated, live) is not null;
        }

        if (live.IsTerminating || Sources.Any(source => source.Resources.ContainsKey(resource.Key)))
            return false;
        if (UnmanagedResources.IsUnmanaged(live))
        {
            return UnmanagedResources.DesiredOf(live) is { } desired
                && (UnmanagedResources.IsAdopted(live) || UnmanagedPlanning.CheckRules(desired.Value, observed) is null)
                && MayOverwriteData(desired);
        }

        return Sources.FirstOrDefault(source => source.Commit.SourceLabel == live.Label(MetadataKeys.Source))
                is { } owner
            && FindDeletion(resource, owner) is { } deletion
            && new PolicyPlanning(owner, observed).CheckPruning(deletion) is not null;
    }

    /// <summary>The repository in the reconciler's options has no resource, so it is assumed to prune.</summary>
    private Change? FindDeletion(Resource resource, Revision source)
    {
        if (ReferenceEquals(source, revision))
            return planned.FirstOrDefault(change => change.Key == resource.Key);
        var prune = observed.Find(ResourceKinds.ObjectOf(source.Commit.Source))?.At("spec", "prune");
        if (prune?.ValueKind == JsonValueKind.False || Declarations.HasSuccessor(resource, observed))
            return null;
        return Pruning.PlanOne(resource.Key, source.Commit, observed) is { } deletion
            ? KeptObjects.Apply(deletion, observed)
            : null;
    }
}
