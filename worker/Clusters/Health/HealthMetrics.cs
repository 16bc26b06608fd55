using System.Diagnostics.Metrics;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Clusters.Status.Checks;

namespace GitOpsKafka.Worker.Clusters.Health;

/// <summary>
/// Exports the health of clusters and the number of ready resources as metrics. The labels are the namespace, the
/// cluster, the node (a pod) and fixed values, and never a topic. Unknown values are omitted. Thread-safe.
/// </summary>
internal sealed class HealthMetrics
{
    public const string Name = "GitOpsKafka.Health";

    private static readonly string[] Statuses = ["True", "False", "Unknown"];

    private readonly ConcurrentDictionary<
        ResourceKey,
        (HealthMeasurements Figures, ImmutableArray<CheckResult> Results)
    > _clusters = new();
    private readonly WatchCaches _caches;

    public HealthMetrics(IMeterFactory meters, WatchCaches caches)
    {
        _caches = caches;
        var meter = meters.Create(Name);
        meter.CreateObservableGauge(
            "gitopskafka.cluster.condition",
            MeasureConditions,
            description: "1 for the current status of a cluster condition, 0 for the other statuses"
        );
        meter.CreateObservableGauge(
            "gitopskafka.cluster.nodes",
            () => Measure("state", CountNodes),
            description: "Desired nodes of a cluster, by state"
        );
        meter.CreateObservableGauge(
            "gitopskafka.cluster.partitions",
            () => Measure("state", CountPartitions),
            description: "Partitions of a cluster, in total and by unhealthy state"
        );
        meter.CreateObservableGauge(
            "gitopskafka.cluster.voter.lag",
            () => Measure("node", figures => figures.VoterLag),
            description: "Metadata records by which a voter lags"
        );
        meter.CreateObservableGauge(
            "gitopskafka.cluster.disk.used.ratio",
            () => Measure("node", figures => figures.DiskUsage),
            "1",
            "Used fraction of a broker's fullest log directory file system"
        );
        meter.CreateObservableGauge(
            "gitopskafka.cluster.disk.until_full",
            () => Measure("node", figures => figures.SecondsUntilFull),
            "s",
            "Time until a volume of a broker is full at the rate of the last hour. Absent if none is filling"
        );
        meter.CreateObservableGauge(
            "gitopskafka.cluster.automatic_action",
            MeasureActions,
            description: "1 for an automatic action that has not been requested, with its state. Absent if there is none"
        );
        meter.CreateObservableGauge(
            "gitopskafka.resources",
            MeasureResources,
            description: "Resources by kind and by the status of their Ready condition"
        );
    }

    public void Set(ResourceKey cluster, HealthMeasurements figures, ImmutableArray<CheckResult> results) =>
        _clusters[cluster] = (figures, results);

    public void Remove(ResourceKey cluster) => _clusters.TryRemove(cluster, out _);

    /// <param name="selector">Returns the values of one cluster, by the value of the label.</param>
    private IEnumerable<Measurement<double>> Measure(
        string label,
        Func<HealthMeasurements, IReadOnlyDictionary<string, double>> selector
    ) =>
        from cluster in _clusters
        from series in selector(cluster.Value.Figures)
        select ClusterSeries.Of(cluster.Key, series.Value, (label, series.Key));

    private IEnumerable<Measurement<double>> MeasureActions() =>
        from cluster in _clusters.Keys
        let key = ResourceKinds.ObjectOf(cluster)
        let live = _caches.Of(key.Type).Snapshot.GetValueOrDefault(key)
        where live is not null
        from action in AutomationStatus.Of(live)?.Actions ?? []
        where action.State != ActionState.Requested
        select ClusterSeries.Of(cluster, 1, ("feature", $"{action.Feature}"), ("state", $"{action.State}"));

    private IEnumerable<Measurement<double>> MeasureResources() =>
        from resources in _caches.IsSynced ? ReadyCount.Of(new ObservedState(_caches.Observe())) : []
        select new Measurement<double>(resources.Count, new("kind", resources.Kind), new("ready", resources.Ready));

    private IEnumerable<Measurement<double>> MeasureConditions() =>
        from cluster in _clusters
        from result in cluster.Value.Results
        from status in Statuses
        let value = result.Status == status ? 1 : 0
        select ClusterSeries.Of(cluster.Key, value, ("condition", result.Type), ("status", status));

    private static Dictionary<string, double> CountNodes(HealthMeasurements figures) =>
        new() { ["ready"] = figures.ReadyNodes, ["unready"] = figures.UnreadyNodes };

    private static Dictionary<string, double> CountPartitions(HealthMeasurements figures) =>
        figures.Partitions is not { } counts
            ? []
            : new Dictionary<string, double>
            {
                ["all"] = counts.Total,
                ["offline"] = counts.Offline,
                ["under_min_isr"] = counts.UnderMinIsr,
                ["under_replicated"] = counts.UnderReplicated,
            };
}
