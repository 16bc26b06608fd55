using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Worker.Runner.Guards;

/// <summary>
/// Ends a change that is under a <see cref="Hold"/>, after applying only its Kubernetes resource. The change does not
/// wait, because a hold can last for hours. The reconciler requests the rest when the hold ends. Thread-safe.
/// </summary>
internal sealed class HoldGuard(WatchCaches caches, IKubernetesApi kubernetes, ResourceApplier resources)
{
    /// <summary>
    /// Checks for a hold before a step. The request names the hold, because another worker may not have created the
    /// holder yet. The live holders cover a request that is older than they are.
    /// </summary>
    /// <returns>The result of the held change; null if the change may proceed.</returns>
    public async Task<StepResult?> CheckAsync(
        IKindController controller,
        ChangeRun run,
        CancellationToken cancellationToken
    )
    {
        var hold = run.Request.Hold ?? await FindLiveHoldAsync(run.Desired.Value, cancellationToken);
        if (hold is null)
            return null;
        if (await resources.ApplyAsync(run, cancellationToken) is { } obsolete)
            return obsolete;
        await controller.ReportAsync(run, hold.ToHealth(), cancellationToken);
        run.RecordOnce(new Effect.WaitFor(hold.Holder));
        return new Outcome.Applied([.. run.CompletedSteps], IsResumed: false) { Hold = hold };
    }

    /// <summary>
    /// Uses the caches to rule out a hold, which is the usual result. The API server must confirm a hold, because the
    /// reconciler may have observed its end before this worker has.
    /// </summary>
    private async Task<Hold?> FindLiveHoldAsync(Resource resource, CancellationToken cancellationToken)
    {
        if (ResourceKinds.Of(resource) is not IHeldKind)
            return null;
        var holders = Holds.HolderTypes.Select(caches.Find).ToList();
        if (holders.TrueForAll(cache => cache is { IsStale: false, Snapshot.IsEmpty: true }))
            return null;
        var observed = new ObservedState(caches.Observe());
        var isCurrent = holders.TrueForAll(cache => cache is { IsStale: false });
        if (isCurrent && new Holds([], observed).OnResource(resource) is null)
            return null;
        var @namespace = ResourceIndex.NamespaceOf(resource);
        foreach (var type in Holds.HolderTypes)
        {
            var list = await kubernetes.ListAsync(type, @namespace, null, cancellationToken);
            var live = UncachedObserver.ToObservedState(list.Items, [type]).OfType(type);
            observed = observed with { Objects = observed.Objects.SetItem(type, live) };
        }

        return new Holds([], observed).OnResource(resource);
    }
}
