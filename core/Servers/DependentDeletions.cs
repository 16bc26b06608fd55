namespace GitOpsKafka.Core.Servers;

/// <summary>
/// Keeps the resource of an external server that allows deletion until its dependents are gone. A worker needs its
/// connection to delete their objects, and would otherwise leave them on the server. Pure.
/// </summary>
internal static class DependentDeletions
{
    /// <param name="change">A change of the server's resource.</param>
    /// <param name="deletions">The changes that prune resources, including the blocked ones.</param>
    public static Change BlockIfPending(Change change, IReadOnlyList<Change> deletions, ObservedState observed)
    {
        if (change is not { Operation: ChangeOperation.Delete, Blocked: null })
            return change;

        var terminating = ResourceKinds
            .All.SelectMany(kind => observed.OfType(kind.Type).Values)
            .Where(live => live.IsTerminating && TeardownFinalizer.IsSetOn(live));
        var isPending = deletions
            .Where(deletion => deletion.Blocked is null)
            .Select(deletion => observed.Find(deletion.Key)!)
            .Concat(terminating)
            .Any(live => ResourceKinds.ParentOf(live) == change.Key);
        const string Explanation = "the resource is deleted after its dependents have been deleted on the server";
        return isPending
            ? change.BlockedBy(new BlockReason(ExternalReasons.DependentDeletionPending, Explanation))
            : change;
    }
}
