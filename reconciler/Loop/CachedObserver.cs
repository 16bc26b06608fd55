using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Reconciler.Sources;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Provides the observed state for planning one source: the Kubernetes watch caches, the cached views of the servers,
/// and the desired state of the other sources. Not thread-safe.
/// </summary>
internal sealed class CachedObserver(
    RevisionTracker tracker,
    IDesiredSource primarySource,
    WatchCaches caches,
    ServerViews views,
    PlanPolicy policy
)
{
    private readonly OtherSourcesObserver _otherSources = new(tracker, primarySource, caches, policy);

    public ObservedState Observe() =>
        views.Observe(new ObservedState(caches.Observe())) with
        {
            Deleted = caches.ObserveDeleted(),
            Others = _otherSources.Observe(),
        };

    /// <inheritdoc cref="ServerViews.Invalidate"/>
    public void Invalidate(IEnumerable<Change> requested) => views.Invalidate(requested);
}
