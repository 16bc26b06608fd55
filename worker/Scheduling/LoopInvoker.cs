using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Worker.Deletions;
using GitOpsKafka.Worker.Writes;

namespace GitOpsKafka.Worker.Scheduling;

/// <summary>Calls one loop, and confines each of its failures to the object that caused it. Thread-safe.</summary>
internal sealed class LoopInvoker(
    ControlLoop loop,
    WorkerAssignment assignment,
    LoopSupervisor supervisor,
    LoopMeter meter,
    TimeProvider time,
    ILogger logger
)
{
    /// <summary>With the queue's backoff, this many attempts take about 40 seconds, which no race lasts.</summary>
    private const int MaxUnreportedConflicts = 10;

    /// <summary>How long a resource whose parent is unavailable keeps the next one from trying.</summary>
    private static readonly TimeSpan ParentPause = TimeSpan.FromSeconds(2);

    private readonly MessageDeduplicator _failures = new(time);

    /// <summary>Returns the cached object if this worker must reconcile it, and otherwise null.</summary>
    public KubeObject? FindSelected(ObjectKey key, ObservedState observed) =>
        observed.Find(key) is { } live && IsSelected(live, observed) ? live : null;

    public bool IsSelected(KubeObject live, ObservedState observed) =>
        TryEvaluate(live.Key, () => loop.Selects(live, observed) && IsAssigned(live));

    public bool IsTriggeredBy(KubeObject? previous, KubeObject live) =>
        TryEvaluate(live.Key, () => loop.IsTriggeredBy(previous, live));

    public bool IsTriggeredBy(LoopInbox.Batch batch, KubeObject live) =>
        TryEvaluate(live.Key, () =>
            batch.Triggers.Exists(matches => matches(live)) || batch.Watched.Any(key => loop.DependsOn(live, key))
        );

    public async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        meter.RecordStart(item);
        var result = LoopResult.Retry;
        try
        {
            var subject = ResourceKinds.Find(item.Live.Key.Type.Kind) is null ? loop.OwnerOf(item.Live) : item.Resource;
            LoopActivity.Current = subject is null ? null : new LoopActivity(loop.Settings.Activity, subject);
            result = await loop.ReconcileAsync(item, cancellationToken);
            item.Conflicts = 0;
            if (!result.IsRetry)
                _failures.Clear(item.Live);
        }
        catch (KubernetesApiException outdated) when (outdated.IsConflict)
        {
            // Another writer was faster, or the cache is behind. The retry starts from the newer state.
            item.Conflicts++;
            if (item.Conflicts > MaxUnreportedConflicts)
                Report(item.Live, outdated);
        }
        catch (Exception failure) when (!cancellationToken.IsCancellationRequested)
        {
            Report(item.Live, failure);
        }
        finally
        {
            meter.RecordEnd(item, result);
        }

        if (result.IsParentUnavailable)
            await Task.Delay(ParentPause, time, cancellationToken);
        return result;
    }

    public async Task ReleaseAsync(WorkItem item)
    {
        try
        {
            await loop.ReleaseAsync(item);
        }
        catch (Exception failure)
        {
            Report(item.Live, failure);
        }

        _failures.Clear(item.Live);
        supervisor.Forget(loop.Name, $"{item.Live.Key}");
    }

    private bool IsAssigned(KubeObject live) =>
        loop.Settings.RunsOnEveryWorker || (loop.OwnerOf(live) is { } owner && assignment.Owns(owner));

    /// <returns>False if the predicate throws, which a live object that violates its schema can cause.</returns>
    private bool TryEvaluate(ObjectKey subject, Func<bool> predicate)
    {
        try
        {
            return predicate();
        }
        catch (Exception failure)
        {
            supervisor.ReportFailure(loop.Name, failure, $"{subject}");
            return false;
        }
    }

    /// <summary>The failure of a dependency is a warning. Any other failure is a bug.</summary>
    private void Report(KubeObject live, Exception failure)
    {
        if (failure is not (KubernetesApiException or ServerApiException or SpoolException or DeletionDeniedException))
            supervisor.ReportFailure(loop.Name, failure, $"{live.Key}");
        else if (_failures.IsNew(live, failure.Message))
            logger.ReconciliationFailed(failure, loop.Settings.Activity, live.Key);
    }
}
