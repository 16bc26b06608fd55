using GitOpsKafka.Worker.Writes;

namespace GitOpsKafka.Worker.Runner.Removing;

/// <summary>
/// Finalizes the terminating resources of one type, regardless of who deleted them. Only the worker that owns a
/// resource finalizes it. Another worker, delayed by an unreachable broker, could remove the ACLs of a resource that
/// was recreated in the meantime.
/// </summary>
internal abstract class RemovalLoop(ResourceType type, IKubernetesApi kubernetes) : ControlLoop
{
    /// <summary>The removals from one parent are concurrent, so that their requests can share a batch.</summary>
    public override LoopSettings Settings { get; } =
        new("finalize the deletion of", type) { ParentTrigger = ParentTrigger.Deletion, ConcurrencyPerParent = 64 };

    protected IKubernetesApi Kubernetes => kubernetes;

    public override bool Selects(KubeObject live, ObservedState observed) =>
        live.IsTerminating && TeardownFinalizer.IsSetOn(live);

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        using var writes = WriteScope.Begin(item.Resource);
        return await RemoveAsync(item.Live, ResourceKinds.ParentOf(item.Live)!, cancellationToken)
            ? LoopResult.Done
            : LoopResult.ParentUnavailable;
    }

    /// <param name="cached">The cached resource. A newer resource with the same name is not touched.</param>
    /// <returns>False if the removal must be retried.</returns>
    public async Task<bool> RemoveAsync(KubeObject cached, ResourceKey cluster, CancellationToken cancellationToken)
    {
        var live = await kubernetes.GetAsync(cached.Key, cancellationToken);
        if (live is not { IsTerminating: true } || live.Uid != cached.Uid)
            return true;
        return await FinalizeAsync(live, cluster, cancellationToken);
    }

    /// <inheritdoc cref="RemoveAsync" path="/returns"/>
    protected abstract Task<bool> FinalizeAsync(
        KubeObject live,
        ResourceKey cluster,
        CancellationToken cancellationToken
    );
}
