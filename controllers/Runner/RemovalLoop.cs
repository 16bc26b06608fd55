using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>
/// Finalizes the terminating resources of one type, regardless of who deleted them. It runs after each watch event, and
/// again shortly after a failure. Only the worker that owns a resource finalizes it. Another worker, delayed by an
/// unreachable broker, could remove the ACLs of a resource that was recreated in the meantime.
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
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(2);

    private readonly MessageDeduplicator _failures = new(time);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        while (!cancellationToken.IsCancellationRequested)
        {
            var observedVersion = caches.Version;
            var terminating = caches
                .Of(type)
                .Snapshot.Values.Where(live => live.IsTerminating && TeardownFinalizer.IsSetOn(live))
                .ToLookup(live => assignment.Owns(ResourceKinds.ResourceOf(live.Key)));
            // Process the clusters concurrently, so that an unreachable cluster does not delay the others.
            var results = await Task.WhenAll(
                terminating[true]
                    .GroupBy(live => ResourceKinds.ParentOf(live)!)
                    .Select(resources => RemoveAsync(resources, cancellationToken))
            );
            // No watch event signals that another worker's resources were reassigned to this one, so poll.
            if (results.Contains(false) || terminating.Contains(false))
                await Task.Delay(RetryDelay, time, cancellationToken);
            else
                await caches.WaitForChangeAsync(observedVersion, cancellationToken);
        }
    }

    /// <returns>
    /// False if a resource must be retried. If the cluster fails to remove one resource, the later ones also wait,
    /// because they belong to the same cluster.
    /// </returns>
    private async Task<bool> RemoveAsync(
        IGrouping<ResourceKey, KubeObject> resources,
        CancellationToken cancellationToken
    )
    {
        var isDone = true;
        foreach (var live in resources)
        {
            try
            {
                if (!await remover.RemoveAsync(live, resources.Key, cancellationToken))
                    return false;
                _failures.Clear(live);
            }
            catch (KubernetesApiException failure)
            {
                // This may be permanent: an older API server rejects updates to a resource that does not match the
                // current schema. The other resources can still be removed.
                if (_failures.IsNew(live, failure.Message))
                    logger.ResourceRemovalFailed(failure, ResourceKinds.ResourceOf(live.Key));
                isDone = false;
            }
        }

        return isDone;
    }
}
