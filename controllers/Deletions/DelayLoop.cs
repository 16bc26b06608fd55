using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Deletions;

/// <summary>
/// Keeps the clients in the message of each delayed deletion current, and reports when its deadline has passed. It
/// deletes nothing: the reconciler sees the new reason, confirms the deletion with Git and requests it.
/// </summary>
internal sealed class DelayLoop(
    WatchCaches caches,
    WorkerAssignment assignment,
    UncachedObserver observer,
    DelayReporter delays,
    StatusWriter status,
    TimeProvider time,
    ILogger<DelayLoop> logger
) : ILoop
{
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    private readonly MessageDeduplicator _failures = new(time);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        var kinds = ResourceKinds.All.Where(kind => kind.Deletion.Destroys is { CanBeDelayed: true });
        using var queue = new DependentQueue(caches, kinds.Select(kind => kind.Type));
        var schedule = new Dictionary<ObjectKey, (string? Annotation, DateTimeOffset At)>();
        while (!cancellationToken.IsCancellationRequested)
        {
            if (schedule.Count == 0)
                await queue.WaitAsync(cancellationToken);
            await Task.Delay(PollInterval, time, cancellationToken);
            var now = time.GetUtcNow();
            foreach (var live in queue.Take().Where(DeletionDelays.IsReported))
            {
                var annotation = live.Annotation(MetadataKeys.DeleteAt);
                if (!schedule.TryGetValue(live.Key, out var entry) || entry.Annotation != annotation)
                    schedule[live.Key] = (annotation, now);
            }

            // The refreshes are concurrent, so that the topics of a cluster share one request for its groups.
            var due = schedule.Where(entry => entry.Value.At <= now).ToList();
            var next = await Task.WhenAll(due.Select(entry => RefreshAsync(entry.Key, cancellationToken)));
            foreach (var ((key, entry), at) in due.Zip(next))
            {
                if (at is null)
                    schedule.Remove(key);
                else
                    schedule[key] = (entry.Annotation, at.Value);
            }
        }
    }

    /// <returns>The time of the next refresh; null if the deletion is no longer delayed.</returns>
    private async Task<DateTimeOffset?> RefreshAsync(ObjectKey key, CancellationToken cancellationToken)
    {
        if (
            caches.Of(key.Type).Snapshot.GetValueOrDefault(key) is not { IsTerminating: false } cached
            || !DeletionDelays.IsReported(cached)
        )
            return null;
        var resource = ResourceKinds.ResourceOf(key);
        // No watch event signals that the resource was reassigned to this worker.
        if (!assignment.Owns(resource))
            return time.GetUtcNow() + RetryDelay;
        try
        {
            var block = await delays.DescribeAsync(cached, cancellationToken);
            if (block != ReportedBlock.Of(cached)!.Reason && !await TryReportAsync(cached, block, cancellationToken))
                return time.GetUtcNow();
            _failures.Clear(cached);
            var refresh = time.GetUtcNow() + RefreshInterval;
            var deadline = block.Code == DeletionDelays.Reason ? DeletionDelays.DeadlineOf(cached) : null;
            return deadline < refresh ? deadline : refresh;
        }
        catch (KubernetesApiException failure)
        {
            if (!failure.IsConflict && _failures.IsNew(cached, failure.Message))
                logger.StatusUpdateFailed(failure, $"{resource}");
            return time.GetUtcNow() + RetryDelay;
        }
    }

    /// <summary>Writes with a precondition, because a revert may end the block at the same time.</summary>
    /// <returns>False if the deadline or the block has changed since the cached resource.</returns>
    private async Task<bool> TryReportAsync(KubeObject cached, BlockReason block, CancellationToken cancellationToken)
    {
        if (
            await observer.GetLiveAsync(ResourceKinds.ResourceOf(cached.Key), cancellationToken) is not { } live
            || !DeletionDelays.IsReported(live)
            || live.Annotation(MetadataKeys.DeleteAt) != cached.Annotation(MetadataKeys.DeleteAt)
        )
            return false;
        var condition = Conditions.Blocked(ReportedBlock.Of(live), block, live.Generation, status.Now);
        await status.WriteBlockOrConflictAsync(live, condition, cancellationToken);
        return true;
    }
}
