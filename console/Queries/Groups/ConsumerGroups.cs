using GitOpsKafka.Clients.Lag;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Core.Lag;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Clusters;
using GitOpsKafka.Queries.KafkaState;
using GitOpsKafka.Queries.Live;
using GitOpsKafka.Queries.Resources;
using GitOpsKafka.Queries.Topics;

namespace GitOpsKafka.Queries.Groups;

/// <summary>
/// Runs the lag poller for the console, and keeps the recent lag of each group. The groups of a cluster are visible to
/// the viewers who may read its resource, and to its tenants within their grants. Thread-safe, but only one
/// <see cref="RunAsync"/> may run at a time.
/// </summary>
public sealed class ConsumerGroups(
    LiveResources resources,
    KafkaStatePoller kafka,
    ConsumerLagPoller poller,
    LiveUpdates updates,
    TimeProvider time
)
{
    /// <summary>With many clusters, the intervals grow so that two polls start per second on average.</summary>
    private static readonly TimeSpan IntervalPerCluster = TimeSpan.FromMilliseconds(500);

    private readonly ConcurrentDictionary<ResourceKey, PolledLag> _clusters = new();
    private volatile Dictionary<ResourceKey, LagSettings> _settings = [];

    /// <returns>Null if the cluster has not been polled, or the viewer may not read it.</returns>
    public LagSnapshot? SnapshotOf(Viewer viewer, ResourceKey cluster)
    {
        if (!_clusters.TryGetValue(cluster, out var polled))
            return null;
        return viewer.CanRead(cluster)
            ? polled.Snapshot
            : ClusterScope.Of(resources, viewer, cluster)?.Narrow(polled.Snapshot);
    }

    /// <summary>Like the other overload, but also null if the lag in the topic is not measured.</summary>
    public LagSnapshot? SnapshotOf(Viewer viewer, ResourceKey cluster, string topic) =>
        (viewer.CanRead(cluster) || ClusterScope.Of(resources, viewer, cluster)?.HasTopic(topic) == true)
        && _clusters.TryGetValue(cluster, out var polled)
        && polled.Settings.Topics.Matches(topic)
            ? SnapshotOf(viewer, cluster)
            : null;

    /// <summary>Returns why the groups of a cluster are missing or outdated, or null if they are current.</summary>
    public DataSourceProblem? ProblemOf(Viewer viewer, ResourceKey cluster)
    {
        const string Subject = "Consumer groups";
        var source = $"{Subject} of {cluster.Namespace}/{cluster.Name}";
        var scope = ClusterScope.Of(resources, viewer, cluster);
        if (scope?.Cluster.Resource is IMonitoredCluster live && live.ConsumerLag() is null)
        {
            return new DataSourceProblem(source, "Consumer lag is not measured for this cluster.")
            {
                Level = StatusLevel.Neutral,
                Remedy = "To measure it, set spec.monitoring.consumerLag.enabled to true.",
            };
        }
        var snapshot = SnapshotOf(viewer, cluster);
        if (snapshot is { IsStale: false, Problem: { } problem })
            return new DataSourceProblem(source, $"The list may be incomplete: {problem.TrimEnd('.')}.");
        var error = snapshot is null ? kafka.StateOf(Viewer.Unrestricted, cluster).Layout.Error : snapshot.Problem;
        var polled = new Polled<LagSnapshot>(snapshot, snapshot?.ObservedAt, error);
        return kafka.ProblemOf(viewer, cluster, Subject, polled, isGranted: scope is not null)
            ?? DescribeSelection(cluster, snapshot, source);
    }

    /// <summary>Polls until it is canceled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        poller.Changed += OnChanged;
        try
        {
            await poller.RunAsync(SelectClusters, cancellationToken);
        }
        finally
        {
            poller.Changed -= OnChanged;
        }
    }

    /// <summary>
    /// Returns the history of the groups that the viewer may see. A sample covers all topics of its group, so a tenant
    /// gets none for a group that has offsets in a hidden topic.
    /// </summary>
    internal LagHistory HistoryOf(Viewer viewer, ResourceKey cluster)
    {
        if (!_clusters.TryGetValue(cluster, out var polled))
            return LagHistory.Empty;
        if (viewer.CanRead(cluster))
            return polled.History;
        if (ClusterScope.Of(resources, viewer, cluster) is not { } scope)
            return LagHistory.Empty;

        return polled.History.Where(id =>
            scope.HasGroup(id)
            && polled.Snapshot.Groups.GetValueOrDefault(id)?.Topics.All(lag => scope.MayConsume(lag.Topic)) == true
        );
    }

    internal void Record(ResourceKey cluster, LagSnapshot snapshot, LagSettings settings)
    {
        var history = HistoryOf(Viewer.Unrestricted, cluster).Add(snapshot, settings.Interval, time.GetUtcNow());
        _clusters[cluster] = new PolledLag(snapshot, history, settings);
    }

    /// <summary>
    /// Returns the clusters that the state poller has reached. That poller limits its concurrency, so the first polls
    /// are spread out, and a cluster that the console cannot connect to causes none.
    /// </summary>
    private Dictionary<ResourceKey, LagSettings> SelectClusters()
    {
        var clusters = resources.ListClusters(Viewer.Unrestricted).ToList();
        var minInterval = IntervalPerCluster * clusters.Count;
        var selected = new Dictionary<ResourceKey, LagSettings>();
        foreach (var entry in clusters)
        {
            var isReached = kafka.StateOf(Viewer.Unrestricted, entry.Key).Layout.Value is not null;
            if (isReached && (entry.Resource as IMonitoredCluster)?.ConsumerLag() is { } settings)
                selected[entry.Key] =
                    settings.Interval < minInterval ? settings with { Interval = minInterval } : settings;
        }
        _settings = selected;
        return selected;
    }

    private void OnChanged(ResourceKey cluster)
    {
        if (poller.Snapshots.TryGetValue(cluster, out var snapshot) && _settings.TryGetValue(cluster, out var settings))
            Record(cluster, snapshot, settings);
        else
            _clusters.TryRemove(cluster, out _);
        if (resources.Find(Viewer.Unrestricted, cluster) is { } entry)
            updates.PublishCluster(entry);
    }

    private DataSourceProblem? DescribeSelection(ResourceKey cluster, LagSnapshot? visible, string source)
    {
        if (!_clusters.TryGetValue(cluster, out var polled))
            return null;
        if (visible is { Denied.IsEmpty: false })
        {
            return new DataSourceProblem(source, "Kafka denies access to some groups, so other consumers may exist.")
            {
                Level = StatusLevel.Neutral,
                Remedy = "To measure them, allow Describe on those groups.",
            };
        }

        NameSelection[] selections = [polled.Settings.Groups, polled.Settings.Topics];
        if (Array.TrueForAll(selections, selection => selection is { Include.Count: 0, Exclude.Count: 0 }))
            return null;
        const string Message =
            "Only the groups and topics that spec.monitoring.consumerLag selects are measured, "
            + "so other consumers may exist.";
        return new DataSourceProblem(source, Message) { Level = StatusLevel.Neutral };
    }

    private sealed record PolledLag(LagSnapshot Snapshot, LagHistory History, LagSettings Settings);
}
