using GitOpsKafka.Clients.Kubernetes.Watching;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Tracks the repository in the reconciler's options, and triggers the passes of all sources after a new revision, a
/// change in Kubernetes or a timer tick.
/// </summary>
internal sealed class ReconcileLoop(
    RevisionTracker tracker,
    PassLoop passes,
    WatchCaches caches,
    ServerViews views,
    DependencyMonitor dependencies,
    LoopIntervals intervals,
    TimeProvider time
)
{
    /// <summary>Returns the reason why the loop is not ready, or null if it is ready.</summary>
    public string? WhyNotReady() =>
        caches.WhyNotReady()
        ?? (
            tracker.Current is null ? "the repository has not been read yet"
            : passes.LastPlanned is null ? "no valid revision has been planned yet"
            : null
        );

    public Task RunAsync(CancellationToken cancellationToken) =>
        Loops.RunAsync(
            cancellationToken,
            tracker.RunAsync,
            RunPassesAsync,
            WatchKubernetesAsync,
            TickAsync,
            MonitorAsync
        );

    private Task MonitorAsync(CancellationToken cancellationToken) =>
        dependencies.RunAsync(tracker.Changed, cancellationToken);

    private async Task RunPassesAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        await passes.RunAsync(cancellationToken);
    }

    private async Task WatchKubernetesAsync(CancellationToken cancellationToken)
    {
        var burst = new BurstDelay(intervals.Debounce);
        var seenVersion = caches.Version;
        var seenAt = time.GetTimestamp();
        while (!cancellationToken.IsCancellationRequested)
        {
            var version = await caches.WaitForChangeAsync(seenVersion, cancellationToken);
            var delay = burst.Next(version - seenVersion, time.GetElapsedTime(seenAt));
            seenVersion = version;
            seenAt = time.GetTimestamp();
            await Task.Delay(delay, time, cancellationToken);
            tracker.Changed.Raise();
        }
    }

    private async Task TickAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        while (!cancellationToken.IsCancellationRequested)
        {
            await dependencies.RefreshViews.WaitAsync(intervals.Tick, cancellationToken);
            await views.RefreshAsync(new ObservedState(caches.Observe()), cancellationToken);
            tracker.Changed.Raise();
        }
    }
}
