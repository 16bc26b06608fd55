using System.Collections.Immutable;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Caches one report for each cluster: the topics, users or configuration from Kafka, or the connectors from Kafka
/// Connect. A report is valid only until one of the cluster's live resources changes. Otherwise, something that a
/// worker has just created would appear to be missing. Thread-safe, but only one refresh, from
/// <see cref="BeginRefresh"/> to <see cref="EndRefresh"/>, may run at a time. A refresh replaces all reports.
/// </summary>
/// <param name="findChangedClusters">
/// Returns the clusters whose reports are stale, given the live resources before and after.
/// </param>
internal sealed class ClusterReportCache<T>(
    Func<
        ImmutableDictionary<ObjectKey, KubeObject>,
        ImmutableDictionary<ObjectKey, KubeObject>,
        IEnumerable<ResourceKey>
    > findChangedClusters
)
{
    private readonly Lock _gate = new();
    private readonly HashSet<ResourceKey> _invalidated = [];
    private ImmutableDictionary<ResourceKey, T> _reports = ImmutableDictionary<ResourceKey, T>.Empty;
    private ImmutableDictionary<ResourceKey, T> _pendingReports = ImmutableDictionary<ResourceKey, T>.Empty;
    private ImmutableDictionary<ObjectKey, KubeObject> _snapshot = ImmutableDictionary<ObjectKey, KubeObject>.Empty;

    /// <summary>Returns the reports that are still valid.</summary>
    /// <param name="live">The current live resources.</param>
    /// <returns>The reports without the stale ones. The instance stays the same until the content changes.</returns>
    public ImmutableDictionary<ResourceKey, T> GetCurrent(ImmutableDictionary<ObjectKey, KubeObject> live)
    {
        lock (_gate)
        {
            if (!ReferenceEquals(live, _snapshot))
                _reports = _reports.RemoveRange(findChangedClusters(_snapshot, live));
            _snapshot = live;
            return _reports;
        }
    }

    /// <summary>
    /// Discards the reports of clusters or registries that are about to change, including the results of a refresh in
    /// progress, so that no plan uses them.
    /// </summary>
    public void Invalidate(IReadOnlyCollection<ResourceKey> clusters)
    {
        lock (_gate)
        {
            _invalidated.UnionWith(clusters);
            _reports = _reports.RemoveRange(clusters);
        }
    }

    /// <summary>Starts a refresh. Call it before the first cluster is queried.</summary>
    public void BeginRefresh()
    {
        lock (_gate)
        {
            _invalidated.Clear();
            _pendingReports = _pendingReports.Clear();
        }
    }

    /// <summary>Records the response of a cluster. The report takes effect at <see cref="EndRefresh"/>.</summary>
    public void Add(ResourceKey cluster, T report)
    {
        lock (_gate)
            _pendingReports = _pendingReports.Add(cluster, report);
    }

    /// <summary>Completes a refresh. The state of clusters that did not respond is unknown from now on.</summary>
    /// <param name="live">The live resources as they were before the first cluster was queried.</param>
    public void EndRefresh(ImmutableDictionary<ObjectKey, KubeObject> live)
    {
        lock (_gate)
            (_reports, _snapshot) = (_pendingReports.RemoveRange(_invalidated), live);
    }
}
