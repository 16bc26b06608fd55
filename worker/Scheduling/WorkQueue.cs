using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Kubernetes.Watching;

namespace GitOpsKafka.Worker.Scheduling;

/// <summary>
/// Runs the control loops of a worker. It owns the wait for the caches, the assignment of objects to workers, the
/// triggers, the timers, the isolation of failures, the backoff and the metrics. Thread-safe. See decision 0069.
/// </summary>
internal sealed class WorkQueue(
    WatchCaches caches,
    WorkerAssignment assignment,
    DependentIndex dependents,
    LoopSupervisor supervisor,
    WorkQueueMetrics metrics,
    TimeProvider time,
    ILogger<WorkQueue> logger
)
{
    /// <summary>Runs one loop until it is canceled.</summary>
    public async Task RunAsync(ControlLoop loop, CancellationToken cancellationToken)
    {
        var meter = metrics.For(loop.Name);
        await caches.WaitForSyncAsync(cancellationToken);
        using var inbox = new LoopInbox(loop, caches, assignment);
        var invoker = new LoopInvoker(loop, assignment, supervisor, meter, time, logger);
        var dispatcher = new LoopDispatcher(loop.Settings, invoker, inbox, meter, caches, dependents, time);
        await dispatcher.RunAsync(cancellationToken);
    }
}
