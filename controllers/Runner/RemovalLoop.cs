using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>
/// Finalizes the terminating resources of one type, regardless of who deleted them. It checks a resource when it
/// changes or loses its parent, and again shortly after a failure. Only the worker that owns a resource finalizes it.
/// Another worker, delayed by an unreachable broker, could remove the ACLs of a resource that was recreated in the
/// meantime.
/// </summary>
internal abstract class RemovalLoop(
    WatchCaches caches,
    WorkerAssignment assignment,
    ResourceType type,
    ResourceRemover remover,
    TimeProvider time,
    ILogger logger
) : ILoop
{
    /// <summary>The maximum number of concurrent removals from one parent. Their requests can share a batch.</summary>
    private const int MaxConcurrentRemovals = 64;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(2);

    private readonly MessageDeduplicator _failures = new(time);

    private enum RemovalResult
    {
        Done,
        ResourceFailed,
        ParentFailed,
    }

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        using var queue = new DependentQueue(caches, [type]);
        while (!cancellationToken.IsCancellationRequested)
        {
            await queue.WaitAsync(cancellationToken);
            var terminating = queue
                .Take()
                .Where(live => live.IsTerminating && TeardownFinalizer.IsSetOn(live))
                .ToLookup(live => assignment.Owns(ResourceKinds.ResourceOf(live.Key)));

            // Process the parents concurrently, so that an unreachable parent does not delay the others.
            var failed = await Task.WhenAll(
                terminating[true]
                    .GroupBy(live => ResourceKinds.ParentOf(live)!)
                    .Select(resources => RemoveAllAsync(resources.Key, [.. resources], cancellationToken))
            );

            // No watch event signals that another worker's resources were reassigned to this one, so poll them too.
            var remaining = failed.SelectMany(resources => resources).Concat(terminating[false]).ToList();
            foreach (var live in remaining)
                queue.Add(live.Key);
            if (remaining.Count > 0)
                await Task.Delay(RetryDelay, time, cancellationToken);
        }
    }

    /// <summary>
    /// Removes the resources of one parent. The first removal runs alone, so that an unreachable parent costs one
    /// request. If the parent fails to remove a resource, the later ones also wait.
    /// </summary>
    /// <returns>The resources to retry.</returns>
    private async Task<List<KubeObject>> RemoveAllAsync(
        ResourceKey parent,
        KubeObject[] resources,
        CancellationToken cancellationToken
    )
    {
        var remaining = new List<KubeObject>();
        var hasParentFailed = false;
        foreach (var batch in resources.Skip(1).Chunk(MaxConcurrentRemovals).Prepend(resources[..1]))
        {
            if (hasParentFailed)
            {
                remaining.AddRange(batch);
                continue;
            }

            var results = await Task.WhenAll(batch.Select(live => RemoveAsync(parent, live, cancellationToken)));
            remaining.AddRange(batch.Where((_, index) => results[index] != RemovalResult.Done));
            hasParentFailed = results.Contains(RemovalResult.ParentFailed);
        }

        // Another resource goes first next time, in case the parent rejects only this one.
        return [.. remaining.Skip(1), .. remaining.Take(1)];
    }

    private async Task<RemovalResult> RemoveAsync(
        ResourceKey parent,
        KubeObject live,
        CancellationToken cancellationToken
    )
    {
        try
        {
            if (!await remover.RemoveAsync(live, parent, cancellationToken))
                return RemovalResult.ParentFailed;

            _failures.Clear(live);
            return RemovalResult.Done;
        }
        catch (KubernetesApiException failure)
        {
            // This may be permanent: an older API server rejects updates to a resource that does not match the current
            // schema. The other resources can still be removed.
            if (_failures.IsNew(live, failure.Message))
                logger.ResourceRemovalFailed(failure, ResourceKinds.ResourceOf(live.Key));
            return RemovalResult.ResourceFailed;
        }
    }
}
