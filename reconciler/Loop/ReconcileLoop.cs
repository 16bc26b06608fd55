using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Connect;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Kinds.Registries;
using GitOpsKafka.Platform.Kinds.Schemas;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Tracks the repository in the reconciler's options, and triggers the passes of all sources after a new revision, a
/// change in Kubernetes or a timer tick.
/// </summary>
internal sealed class ReconcileLoop(
    RevisionTracker tracker,
    PassLoop passes,
    WatchCaches caches,
    KafkaViewCache kafka,
    ConnectViewCache connects,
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
        var seenVersion = caches.Version;
        while (!cancellationToken.IsCancellationRequested)
        {
            seenVersion = await caches.WaitForChangeAsync(seenVersion, cancellationToken);
            await Task.Delay(intervals.Debounce, time, cancellationToken);
            tracker.Changed.Raise();
        }
    }

    private async Task TickAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        while (!cancellationToken.IsCancellationRequested)
        {
            await dependencies.RefreshViews.WaitAsync(intervals.Tick, cancellationToken);
            await Task.WhenAll(
                kafka.RefreshAsync(
                    caches.Of(ResourceKinds.Clusters).Snapshot,
                    caches.Of(ResourceKinds.Topics).Snapshot,
                    caches.Of(ResourceKinds.Users).Snapshot,
                    cancellationToken
                ),
                kafka.Registries.RefreshAsync(
                    caches.Of(ResourceKinds.Registries).Snapshot,
                    caches.Of(ResourceKinds.Schemas).Snapshot,
                    cancellationToken
                ),
                connects.RefreshAsync(
                    caches.Of(ResourceKinds.Connects).Snapshot,
                    caches.Of(ResourceKinds.Connectors).Snapshot,
                    cancellationToken
                )
            );
            tracker.Changed.Raise();
        }
    }
}
