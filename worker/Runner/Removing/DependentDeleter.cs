using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Worker.Runner.Removing;

/// <summary>
/// The deletion steps of resources that exist in the servers of a parent. A deletion is destructive, so every decision
/// is based on a read from the API server. Thread-safe.
/// </summary>
internal sealed class DependentDeleter(UncachedObserver observer, ObjectWriter writer)
{
    /// <summary>Deletes the resource from its parent, and then deletes the Kubernetes object.</summary>
    /// <param name="write">Applies one effect to the parent. It returns false if it deleted nothing.</param>
    public async Task<StepResult> DeleteFromParentAsync(
        DeleteRun run,
        Func<ResourceKey, Effect, Task<bool>> write,
        CancellationToken cancellationToken
    )
    {
        foreach (
            var effect in run.Change.Effects.Where(effect => effect is not (Effect.DeleteObject or Effect.LeaveInKafka))
        )
        {
            var parent = ResourceKinds.ParentOf(run.Live)!;
            if (await TryCallAsync(run, parent, () => write(parent, effect), cancellationToken))
                run.RecordOnce(effect);
        }

        await writer.DeleteResourceAsync(run, cancellationToken);
        return run.Complete();
    }

    /// <summary>
    /// Deletes the Kubernetes object, and waits until a <see cref="RemovalLoop"/> has removed the resource from its
    /// parent and released the finalizer.
    /// </summary>
    /// <param name="probe">
    /// Sends any request to the parent. A terminating object cannot be restored, so it stays until the parent responds,
    /// and a revert during an outage keeps it. That does not apply if the pods of the parent are removed too, because
    /// their deletion waits for the object. An external parent waits for its server in any case.
    /// </param>
    public async Task<StepResult> DeleteWithFinalizerAsync(
        DeleteRun run,
        Func<ResourceKey, Task> probe,
        CancellationToken cancellationToken
    )
    {
        if (
            !run.IsObjectDeleted
            && !run.Live.IsTerminating
            && !KeptObjects.IsKept(run.Change)
            && ResourceKinds.ParentOf(run.Live) is { } parent
            && !(run.Request.IsParentRemoved && ResourceKinds.Get(parent.Kind) is IWorkloadKind)
        )
        {
            await TryCallAsync(
                run,
                parent,
                async () =>
                {
                    await probe(parent);
                    return true;
                },
                cancellationToken
            );
        }

        await writer.DeleteResourceAsync(run, cancellationToken);
        if (
            await observer.GetLiveAsync(run.Request.Resource, cancellationToken) is { } live
            && live.Uid == run.Live.Uid
        )
            return new StepResult.Requeue(
                "KafkaUnreachable",
                $"{run.Request.Resource} is being deleted; the resource remains until it has been removed from Kafka"
            );
        run.Dependency.RecordSuccess();
        return run.Complete();
    }

    /// <summary>
    /// If the parent does not exist, there is nothing to delete, because nothing is created before its parent exists.
    /// If the parent is being torn down, it may not respond, and its contents follow its volumes.
    /// </summary>
    private async Task<bool> TryCallAsync(
        DeleteRun run,
        ResourceKey parent,
        Func<Task<bool>> call,
        CancellationToken cancellationToken
    )
    {
        try
        {
            if (!await observer.ExistsAsync(parent, cancellationToken))
                return true;
            return await run.Dependency.CallAsync(call);
        }
        catch (ServerApiException exception) when (!exception.IsRejection)
        {
            if (!await observer.IsBeingDeletedAsync(parent, cancellationToken))
                throw;
            return true;
        }
    }
}
