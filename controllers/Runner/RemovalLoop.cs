using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Deletions;
using GitOpsKafka.Controllers.Writes;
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
    IResourceRemover remover,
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
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var passes = new Dictionary<ResourceKey, Pass>();
        try
        {
            var queued = queue.WaitAsync(stop.Token);
            while (true)
            {
                await Task.WhenAny(passes.Values.Select(pass => pass.Completion).Append(queued));
                await RequeueFinishedAsync(passes, queue);
                if (!queued.IsCompleted)
                    continue;

                await queued;
                stop.Token.ThrowIfCancellationRequested();
                StartPasses(queue.Take(), passes, stop.Token);
                queued = queue.WaitAsync(stop.Token);
            }
        }
        finally
        {
            // End the other passes before the loop restarts, and keep the exception that ended the loop. CancelAsync
            // would use the thread pool, which makes the simulation nondeterministic.
#pragma warning disable VSTHRD103
            stop.Cancel();
#pragma warning restore VSTHRD103
            await Task.WhenAll(passes.Values.Select<Pass, Task>(pass => pass.Completion))
                .ConfigureAwait(
                    ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext
                );
        }
    }

    /// <summary>Removes the finished passes, and queues the resources that they left.</summary>
    private static async Task RequeueFinishedAsync(Dictionary<ResourceKey, Pass> passes, DependentQueue queue)
    {
        foreach (var (parent, pass) in passes.Where(entry => entry.Value.Completion.IsCompleted).ToList())
        {
            passes.Remove(parent);
            var remaining = await pass.Completion;
            foreach (var key in remaining.Select(live => live.Key).Concat(pass.Deferred))
                queue.Add(key);
        }
    }

    /// <summary>
    /// Starts a pass for each parent that has none in progress. The passes do not wait for each other, so that an
    /// unreachable parent does not delay the others.
    /// </summary>
    private void StartPasses(
        List<KubeObject> queued,
        Dictionary<ResourceKey, Pass> passes,
        CancellationToken cancellationToken
    )
    {
        var terminating = queued.Where(live => live.IsTerminating && TeardownFinalizer.IsSetOn(live));
        foreach (var resources in terminating.GroupBy(live => ResourceKinds.ParentOf(live)!))
        {
            if (passes.TryGetValue(resources.Key, out var running))
                running.Deferred.UnionWith(resources.Select(live => live.Key));
            else
                passes[resources.Key] = new Pass(RunPassAsync(resources, cancellationToken));
        }
    }

    /// <returns>The resources to retry. If there are any, the pass ends after <see cref="RetryDelay"/>.</returns>
    private async Task<List<KubeObject>> RunPassAsync(
        IGrouping<ResourceKey, KubeObject> resources,
        CancellationToken cancellationToken
    )
    {
        var byOwnership = resources.ToLookup(live => assignment.Owns(ResourceKinds.ResourceOf(live.Key)));
        var remaining = await RemoveAllAsync(resources.Key, [.. byOwnership[true]], cancellationToken);

        // No watch event signals that another worker's resources were reassigned to this one, so poll them too.
        remaining.AddRange(byOwnership[false]);
        if (remaining.Count > 0)
            await Task.Delay(RetryDelay, time, cancellationToken);
        return remaining;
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
        foreach (var batch in resources.Skip(1).Chunk(MaxConcurrentRemovals).Prepend([.. resources.Take(1)]))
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
        using var writes = WriteScope.Begin(ResourceKinds.ResourceOf(live.Key));
        try
        {
            if (!await remover.RemoveAsync(live, parent, cancellationToken))
                return RemovalResult.ParentFailed;

            _failures.Clear(live);
            return RemovalResult.Done;
        }
        catch (Exception failure) when (failure is KubernetesApiException or DeletionDeniedException)
        {
            // This may be permanent: an older API server rejects updates to a resource that does not match the current
            // schema. The other resources can still be removed.
            if (_failures.IsNew(live, failure.Message))
                logger.ResourceRemovalFailed(failure, ResourceKinds.ResourceOf(live.Key));
            return RemovalResult.ResourceFailed;
        }
    }

    /// <summary>One attempt to remove the queued resources of a parent.</summary>
    private sealed class Pass(Task<List<KubeObject>> completion)
    {
        /// <summary>Completes with the resources to retry.</summary>
        public Task<List<KubeObject>> Completion => completion;

        /// <summary>The resources of the same parent that were queued during the pass.</summary>
        public HashSet<ObjectKey> Deferred { get; } = [];
    }
}
