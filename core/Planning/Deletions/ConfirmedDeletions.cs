using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Planning.Deletions;

/// <summary>
/// Distinguishes a resource that Git has removed from one that another tool has deleted. A worker marks the former
/// before it deletes anything. The finalizer of the latter waits until the reconciler has compared it with Git. Pure.
/// See decision 0067.
/// </summary>
public static class ConfirmedDeletions
{
    /// <summary>
    /// The value of <see cref="MetadataKeys.DesiredHash"/> on a marked resource. It matches no manifest, so any
    /// reconciler answers a revert with a change, which stops the deletion and removes the mark.
    /// </summary>
    public const string Mark = "deleting";

    /// <summary>The <see cref="Mark"/> of a release, whose finalizer must leave the server unchanged.</summary>
    public const string ReleaseMark = "releasing";

    /// <summary>How a message names the successor of a resource that Git still contains.</summary>
    public const string Successor = "a manifest in Git";

    public static bool IsMarked(KubeObject live) => live.Annotation(MetadataKeys.DesiredHash) is Mark or ReleaseMark;

    public static bool IsReleased(KubeObject live) => live.Annotation(MetadataKeys.DesiredHash) == ReleaseMark;

    /// <summary>Returns whether a worker must mark the resource before it deletes its object in the server.</summary>
    public static bool NeedsMark(KubeObject live) => live.IsTerminating ? IsAwaited(live) : LacksMark(live);

    /// <summary>
    /// Returns whether another tool has deleted a resource from Git, whose finalizer must therefore wait.
    /// </summary>
    public static bool IsAwaited(KubeObject live) =>
        live.IsTerminating
        && TeardownFinalizer.IsSetOn(live)
        && ResourceKinds.Get(live.Key.Type.Kind).Deletion.NeedsTeardown
        && LacksMark(live);

    /// <summary>Plans the deletion of an awaited resource that the revision does not contain.</summary>
    internal static Change Plan(ResourceKey key, Revision revision, ObservedState observed, Handovers handovers)
    {
        var deletion = Pruning.PlanOne(key, revision.Commit, observed)!;
        if (observed.Others.Contain(key) || IgnoredManifest.FindBlocks(revision, [key], observed).Count > 0)
            return Release(deletion, observed);
        deletion = handovers.Apply(KeptObjects.Apply(deletion, observed));
        if (deletion.Blocked is not null || deletion.Effects.Any(effect => effect is IRetainEffect))
            return deletion;
        return deletion.BlockedBy(
            UnknownHeads.CheckOwn(observed.Head) ?? UnknownHeads.CheckOthers(key, observed.Others)
        );
    }

    /// <summary>
    /// Replaces the change of an awaited resource that the revision contains with one that releases the resource and
    /// usually keeps its object. The resource is recreated afterward.
    /// </summary>
    internal static Change ReleaseIfAwaited(Change change, ObservedState observed)
    {
        if (change.Blocked?.Code != TerminatingResources.Code || !IsAwaited(observed.Find(change.Key)!))
            return change;
        var deletion = Pruning.PlanOne(change.Key, change.Cause.Commit, observed)!;
        return deletion.Blocked is null ? Release(deletion, observed) : change;
    }

    private static Change Release(Change deletion, ObservedState observed) =>
        ResourceKinds.Get(deletion.Key.Kind).IsRemovedBeforeRecreation(observed.Find(deletion.Key)!)
            ? deletion
            : Handovers.Of(deletion, Successor);

    private static bool LacksMark(KubeObject live) =>
        ResourceKinds.Get(live.Key.Type.Kind) is { Category: KindCategory.ServerObject, Deletion.Destroys: not null }
        && !UnmanagedResources.IsUnmanaged(live)
        && !IsMarked(live);
}
