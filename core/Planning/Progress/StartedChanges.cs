namespace GitOpsKafka.Core.Planning.Progress;

/// <summary>
/// Recognizes the requests that only continue what a live resource already specifies. Such a request cannot be stale.
/// It must run even after its leader was replaced, because a new leader does not request a change that is in progress.
/// Pure.
/// </summary>
public static class StartedChanges
{
    /// <summary>Returns whether a request to create or update a resource continues a started change.</summary>
    /// <param name="desired">The desired state in the request.</param>
    /// <param name="live">The live resource; null if it does not exist.</param>
    public static bool IsContinued(PlatformEvent.ChangeRequested request, DesiredResource desired, KubeObject? live)
    {
        if (live is null || live.IsTerminating)
            return false;
        var applied = AppliedManifest.Next(AppliedManifest.StoredIn(live), live, request, desired, hasWritten: false);
        if (applied?.ChangeId == request.ChangeId)
            return true;
        if (!ReconcileProgress.IsReconciling(live))
            return false;
        if (desired.IsUnmanaged)
            return true;

        // A manual edit also leaves the status behind, and a later commit may contain that edit.
        if (request.Operation == ChangeOperation.Restore && ReconcileProgress.CurrentStep(live) is null)
            return false;
        return live.Annotation(MetadataKeys.DesiredHash) == desired.Hash;
    }

    /// <summary>Returns whether the deletion of a resource has already started or ended.</summary>
    /// <param name="live">The live resource; null if it does not exist.</param>
    public static bool IsDeletionContinued(KubeObject? live) => live is null || live.IsTerminating;
}
