namespace GitOpsKafka.Core.Planning.Deletions;

/// <summary>
/// Plans a resource that is in Git but is being deleted. Nothing can be done until the deletion completes, and then the
/// resource is recreated.
/// </summary>
public static class TerminatingResources
{
    /// <summary>The reason of the blocked change.</summary>
    public const string Code = "BeingDeleted";

    /// <summary>Returns the blocked change. Its cause is drift, because Git still contains the resource.</summary>
    internal static Change Plan(ResourceDifference difference, KubeObject terminating) =>
        new(
            Planner.Hash([difference.Commit.Sha, difference.Desired.Key.ToString(), Code, terminating.Uid]),
            difference.Desired.Key,
            ChangeOperation.Restore,
            new Cause.FromDrift(difference.Commit, []),
            difference.Desired,
            difference.Desired.Manifest.Json,
            [new FieldDelta("metadata.deletionTimestamp", terminating.At("metadata", "deletionTimestamp"), null)],
            [],
            new BlockReason(
                Code,
                "the resource is being deleted, and a deletion cannot be canceled; "
                    + "it will be recreated when the deletion completes"
            )
        );

    /// <summary>
    /// Returns whether a parent such as a cluster is being deleted, in which case no requests are sent to it. A parent
    /// with deletion protection does not count, because it keeps running.
    /// </summary>
    internal static bool IsBeingDeleted(ResourceKey parent, ObservedState observed) =>
        observed.FindIfObserved(ResourceKinds.ObjectOf(parent)) is { IsTerminating: true } terminating
        && !DeletionProtection.IsEnabled(terminating);
}
