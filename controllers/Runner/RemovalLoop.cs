using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Controllers.Writes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>
/// Finalizes the terminating resources of one type, regardless of who deleted them. Only the worker that owns a
/// resource finalizes it. Another worker, delayed by an unreachable broker, could remove the ACLs of a resource that
/// was recreated in the meantime.
/// </summary>
internal abstract class RemovalLoop(ResourceType type, IResourceRemover remover) : ControlLoop
{
    /// <summary>The removals from one parent are concurrent, so that their requests can share a batch.</summary>
    public override LoopSettings Settings { get; } =
        new("finalize the deletion of", type) { ParentTrigger = ParentTrigger.Deletion, ConcurrencyPerParent = 64 };

    public override bool Selects(KubeObject live, ObservedState observed) =>
        live.IsTerminating && TeardownFinalizer.IsSetOn(live);

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        using var writes = WriteScope.Begin(item.Resource);
        return await remover.RemoveAsync(item.Live, ResourceKinds.ParentOf(item.Live)!, cancellationToken)
            ? LoopResult.Done
            : LoopResult.ParentUnavailable;
    }
}
