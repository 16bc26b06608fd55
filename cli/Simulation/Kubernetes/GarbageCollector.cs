namespace GitOpsKafka.Cli.Simulation.Kubernetes;

/// <summary>
/// Deletes objects whose owners no longer exist. For an owner that is deleted with the <c>Orphan</c> policy, it instead
/// removes the owner reference from the dependents. Source:
/// https://kubernetes.io/docs/concepts/architecture/garbage-collection/.
/// </summary>
internal sealed class GarbageCollector(ObjectStore store, ObjectWriter writer, TimeProvider clock, TimeSpan delay)
{
    private static readonly WriteRequest ControllerRequest = new(
        "kube-controller-manager",
        "status",
        SimulatedUser.Controllers
    );

    // Without this reference, the runtime could collect a system timer before it fires. A newer timer also does the
    // work of an older one.
    private ITimer? _timer;

    public void CollectIfOrphan(KubeObject written)
    {
        if (Owners.Of(written).Count > 0)
            ScheduleCollection();
    }

    public void ScheduleCollection()
    {
        if (delay == TimeSpan.Zero)
            Collect();
        else if (OwnersToOrphan().Length > 0 || Orphans().Length > 0)
            _timer = clock.CreateTimer(_ => Collect(), null, delay, Timeout.InfiniteTimeSpan);
    }

    /// <summary>Collects until no garbage is left, because a deleted object may itself have been an owner.</summary>
    private void Collect()
    {
        if (!store.TakeGarbageHint())
            return;
        foreach (var owner in OwnersToOrphan())
            OrphanDependents(owner);
        while (Orphans() is { Length: > 0 } orphans)
        {
            foreach (var orphan in orphans)
                writer.Delete(orphan.Key, orphan.Uid, ControllerRequest);
        }

        // An object that has another owner only loses the reference to a deleted one.
        foreach (var shared in store.FindAll(item => Owners.Of(item).Count > 1))
        {
            foreach (var uid in store.FindDeletedOwners(shared))
                Edit(shared.Key, metadata => Owners.Remove(metadata, uid));
        }
    }

    /// <summary>
    /// Removes the owner reference from the dependents, and then the finalizer from the owner. A client that sees the
    /// owner deleted therefore finds no reference to it.
    /// </summary>
    private void OrphanDependents(KubeObject owner)
    {
        foreach (var dependent in store.FindAll(item => Owners.Of(item).Contains(owner.Uid)))
            Edit(dependent.Key, metadata => Owners.Remove(metadata, owner.Uid));
        Edit(owner.Key, metadata =>
            metadata["finalizers"]!.AsArray().RemoveAll(name => (string?)name == Owners.OrphanFinalizer)
        );
    }

    private void Edit(ObjectKey key, Action<JsonObject> change) =>
        ConcurrentDeletion.Ignore(() => writer.Write(key, ControllerRequest, live =>
            {
                var draft = new ObjectDraft(
                    ObjectDraft.Copy((live ?? throw ApiErrors.NotFound(key)).Object),
                    live.Managers
                );
                change(draft.Metadata);
                return draft;
            }));

    private KubeObject[] OwnersToOrphan() => [.. store.FindAll(Owners.IsOrphaningDependents)];

    private KubeObject[] Orphans() => [.. store.Orphans().Where(orphan => !orphan.IsTerminating)];
}
