using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>
/// Reports in the status of a resource that its parent does not exist or is being deleted. No change reports that,
/// because the resource itself has not changed.
/// </summary>
internal sealed class MissingParentLoop(
    WatchCaches caches,
    KindControllers controllers,
    StatusWriter status,
    TimeProvider time,
    ILogger<MissingParentLoop> logger
) : ILoop
{
    private readonly LoopStatusWriter _writer = new(status, time, logger);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        var byType = controllers
            .All.OfType<DependentController>()
            .ToDictionary(controller => ResourceKinds.Get(controller.Kind).Type);
        using var queue = new DependentQueue(caches, byType.Keys);
        while (!cancellationToken.IsCancellationRequested)
        {
            await queue.WaitAsync(cancellationToken);
            await Task.Delay(StatusLoop.DebounceDelay, time, cancellationToken);
            if (!await WriteQueuedAsync(queue, byType, cancellationToken))
                await Task.Delay(StatusLoop.RetryDelay, time, cancellationToken);
        }
    }

    /// <returns>False if a write failed. Its resource is then queued again.</returns>
    private async Task<bool> WriteQueuedAsync(
        DependentQueue queue,
        Dictionary<ResourceType, DependentController> byType,
        CancellationToken cancellationToken
    )
    {
        var queued = queue.Take();
        var observed = ObservedState.Unknown with { Objects = caches.Observe() };
        var isWritten = true;
        await Loops.ForEachAsync(
            queued,
            async live =>
            {
                var desired = byType[live.Key.Type].StatusWithoutParent(live, observed, time.GetUtcNow());
                // The parent may have been created since, and a change may have reported the resource as ready.
                if (desired is null || await _writer.TryWriteIfUnchangedAsync(live, desired, cancellationToken))
                    return;

                queue.Add(live.Key);
                isWritten = false;
            },
            cancellationToken
        );
        return isWritten;
    }
}
