using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Planning.Deletions;

/// <summary>
/// Plans the deletion in Kafka for a resource that another tool has deleted and whose deletion policy requests that.
/// It is an ordinary change, so the audit log records it and the guards of a deletion apply. Pure. See
/// <see cref="KindDefinition.PropagatesDeletion"/> and decision 0059.
/// </summary>
public static class PropagatedDeletions
{
    /// <summary>Returns whether the resource is terminating and waits for the deletion in Kafka.</summary>
    public static bool IsPending(KubeObject live) =>
        live.IsTerminating
        && TeardownFinalizer.IsSetOn(live)
        && ResourceKinds.Get(live.Key.Type.Kind).PropagatesDeletion(live);

    /// <summary>
    /// Returns whether a terminating resource has nothing to wait for, because its policy has changed or its cluster
    /// is gone. Deletion protection keeps the resource until the cluster no longer exists.
    /// </summary>
    /// <param name="cluster">The live parent; null if it does not exist.</param>
    public static bool CanRelease(KubeObject live, KubeObject? cluster) =>
        cluster is null
        || !IsPending(live)
        || (cluster.IsTerminating && !DeletionProtection.IsEnabled(cluster) && !DeletionProtection.IsEnabled(live));

    /// <summary>
    /// Plans the resources that no source contains. The source that applied a resource plans it. If there is none, or
    /// if it was deleted with the same namespace, the plan that includes the unmanaged resources does.
    /// </summary>
    internal static IEnumerable<Change> Plan(
        LiveInventory inventory,
        Revision revision,
        ObservedState observed,
        PlanPolicy policy
    )
    {
        var handovers = new Handovers(revision, observed);
        return inventory
            .NotInRevision.Where(live => live.IsTerminating && IsResponsible(live.Label(MetadataKeys.Source)))
            .OrderBy(live => ResourceKinds.ResourceOf(live.Key))
            .Select(PlanTerminating)
            .OfType<Change>();

        Change? PlanTerminating(KubeObject live)
        {
            var key = ResourceKinds.ResourceOf(live.Key);
            if (ConfirmedDeletions.IsAwaited(live))
                return ConfirmedDeletions.Plan(key, revision, observed, handovers);
            return IsPending(live) && !observed.Others.Contain(key)
                ? handovers.Apply(PlanOne(key, revision.Commit, observed))
                : null;
        }

        bool IsResponsible(string? sourceLabel) =>
            sourceLabel == revision.Commit.SourceLabel
            || (
                policy.ReconcileUnmanaged
                && !observed.Others.Revisions.Any(other => other.Commit.SourceLabel == sourceLabel)
            );
    }

    /// <summary>
    /// Replaces the change of a resource that is in Git and waits for its own deletion. The resource is recreated
    /// afterward.
    /// </summary>
    internal static Change ReplaceIfPending(Change change, ObservedState observed) =>
        change.Blocked?.Code == TerminatingResources.Code && IsPending(observed.Find(change.Key)!)
            ? PlanOne(change.Key, change.Cause.Commit, observed)
            : change;

    private static Change PlanOne(ResourceKey key, Commit commit, ObservedState observed) =>
        KeptObjects.Apply(Pruning.PlanOne(key, commit, observed)!, observed);
}
