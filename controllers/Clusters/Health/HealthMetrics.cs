using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Diagnostics.Metrics;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Kinds.Clusters.Status.Checks;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Clusters.Health;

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
            () => Measure(cluster => MeasureConditions(cluster.Results)),
            description: "1 for the current status of a cluster condition, 0 for the other statuses"
        );
        meter.CreateObservableGauge(
            "gitopskafka.cluster.nodes",
            () => Measure(cluster => MeasureNodes(cluster.Figures)),
            description: "Desired nodes of a cluster, by state"
        );
        meter.CreateObservableGauge(
            "gitopskafka.cluster.partitions",
            () => Measure(cluster => MeasurePartitions(cluster.Figures)),
            description: "Partitions of a cluster, in total and by unhealthy state"
        );
        meter.CreateObservableGauge(
            "gitopskafka.cluster.voter.lag",
            () => Measure(cluster => MeasureByNode(cluster.Figures.VoterLag)),
            description: "Metadata records by which a voter lags"
        );
        meter.CreateObservableGauge(
            "gitopskafka.cluster.disk.used.ratio",
            () => Measure(cluster => MeasureByNode(cluster.Figures.DiskUsage)),
            "1",
            "Used fraction of a broker's fullest log directory file system"
        );
        meter.CreateObservableGauge(
            "gitopskafka.cluster.disk.until_full",
            () => Measure(cluster => MeasureByNode(cluster.Figures.SecondsUntilFull)),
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

    private IEnumerable<Measurement<double>> Measure(
        Func<
            (HealthMeasurements Figures, ImmutableArray<CheckResult> Results),
            IEnumerable<(double Value, KeyValuePair<string, object?>[] Labels)>
        > selector
    ) =>
        from cluster in _clusters
        from measured in selector(cluster.Value)
        select new Measurement<double>(
            measured.Value,
            [new("namespace", cluster.Key.Namespace), new("cluster", cluster.Key.Name), .. measured.Labels]
        );

    private IEnumerable<Measurement<double>> MeasureActions() =>
        from cluster in _clusters.Keys
        let key = ResourceKinds.ObjectOf(cluster)
        let live = _caches.Of(key.Type).Snapshot.GetValueOrDefault(key)
        where live is not null
        from action in AutomationStatus.Of(live)?.Actions ?? []
        where action.State != ActionState.Requested
        select new Measurement<double>(
            1,
            Labels(
                ("namespace", cluster.Namespace),
                ("cluster", cluster.Name),
                ("feature", $"{action.Feature}"),
                ("state", $"{action.State}")
            )
        );

    private IEnumerable<Measurement<double>> MeasureResources() =>
        from resources in _caches.IsSynced ? ReadyCount.Of(new ObservedState(_caches.Observe())) : []
        select new Measurement<double>(resources.Count, Labels(("kind", resources.Kind), ("ready", resources.Ready)));

    private static IEnumerable<(double, KeyValuePair<string, object?>[])> MeasureConditions(
        ImmutableArray<CheckResult> results
    ) =>
        from result in results
        from status in Statuses
        select (result.Status == status ? 1.0 : 0, Labels(("condition", result.Type), ("status", status)));

    private static IEnumerable<(double, KeyValuePair<string, object?>[])> MeasureNodes(HealthMeasurements figures) =>
        [(figures.ReadyNodes, Labels(("state", "ready"))), (figures.UnreadyNodes, Labels(("state", "unready")))];

    private static IEnumerable<(double, KeyValuePair<string, object?>[])> MeasurePartitions(
        HealthMeasurements figures
    ) =>
        figures.Partitions is not { } counts
            ? []
            :
            [
                (counts.Total, Labels(("state", "all"))),
                (counts.Offline, Labels(("state", "offline"))),
                (counts.UnderMinIsr, Labels(("state", "under_min_isr"))),
                (counts.UnderReplicated, Labels(("state", "under_replicated"))),
            ];

    private static IEnumerable<(double, KeyValuePair<string, object?>[])> MeasureByNode(
        ImmutableSortedDictionary<string, double> values
    ) => values.Select(value => (value.Value, Labels(("node", value.Key))));

    private static KeyValuePair<string, object?>[] Labels(params (string Name, string Value)[] labels) =>
        [.. labels.Select(label => new KeyValuePair<string, object?>(label.Name, label.Value))];
}
