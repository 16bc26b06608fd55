using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Clusters;
using GitOpsKafka.Queries.Live;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.KafkaState;

/// <summary>
/// Polls the brokers, partitions, disks and ACLs of every cluster, so that a request never waits for Kafka. A cluster
/// whose page is open is polled more often than the others, and only a few polls run concurrently. Thread-safe, but
/// only one <see cref="RunAsync"/> may run at a time.
/// </summary>
public sealed class KafkaStatePoller(
    LiveResources resources,
    IKafkaAdminProvider admins,
    LiveUpdates updates,
    TimeProvider time
)
{
    /// <summary>The limit for the clusters that no page shows. Unreachable ones can occupy all these slots.</summary>
    private const int MaxBackgroundPolls = 3;

    private const int MaxPolls = 6;

    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(250);

    private readonly ConcurrentDictionary<ResourceKey, PolledCluster> _clusters = new();
    private readonly Dictionary<PolledCluster, Task> _running = [];

    /// <summary>Returns the state of a cluster. It is unknown if the viewer may not read the cluster.</summary>
    public ClusterState StateOf(Viewer viewer, ResourceKey cluster) =>
        viewer.CanRead(cluster) && _clusters.TryGetValue(cluster, out var polled) ? polled.State : ClusterState.Unknown;

    /// <summary>Like <see cref="StateOf"/>, and polls the cluster frequently for the next minute.</summary>
    /// <param name="topic">A topic whose configuration is also read.</param>
    public ClusterState Watch(Viewer viewer, ResourceKey cluster, string? topic = null)
    {
        if (viewer.CanRead(cluster) && _clusters.TryGetValue(cluster, out var polled))
            polled.MarkViewed(topic, time.GetUtcNow());
        return StateOf(viewer, cluster);
    }

    /// <summary>Returns why a part of a cluster's state is missing or outdated, or null if it is current.</summary>
    /// <param name="subject">The part, such as <c>Partitions</c>.</param>
    /// <param name="isGranted">Whether the viewer may see the part as a tenant of the cluster.</param>
    public DataSourceProblem? ProblemOf<T>(
        Viewer viewer,
        ResourceKey cluster,
        string subject,
        Polled<T> part,
        bool isGranted = false
    )
        where T : class
    {
        var source = $"{subject} of {cluster.Namespace}/{cluster.Name}";
        if (!viewer.CanRead(cluster) && !isGranted)
        {
            var denial = $"Data from Kafka requires permission to read the {cluster.Kind}, or a grant for this name.";
            return new DataSourceProblem(source, denial) { Level = StatusLevel.Neutral };
        }
        // The text of a failure can name the topics and users of other tenants.
        if (part.Error is not null && !viewer.CanRead(cluster))
            return new DataSourceProblem(source, "The console cannot read them from Kafka.")
            {
                LastUpdatedAt = part.ObservedAt,
            };

        if (part.Error is { } error)
        {
            return new DataSourceProblem(source, $"The console cannot read them from Kafka: {error.TrimEnd('.')}.")
            {
                LastUpdatedAt = part.ObservedAt,
                Remedy =
                    "Check that the brokers are running and that the console can reach them. For an external "
                    + "cluster, or one with internalTls, the console must also be allowed to read its Secrets.",
            };
        }
        if (part.Value is not null)
            return null;
        var isPolled = isGranted || resources.Find(viewer, cluster) is not null;
        var message = isPolled ? "Waiting for the first response from Kafka." : $"The {cluster.Kind} was not found.";
        return new DataSourceProblem(source, message) { Level = StatusLevel.Neutral };
    }

    /// <summary>Polls until it is canceled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await AdvanceAsync(cancellationToken);
            await Task.Delay(Tick, time, cancellationToken);
        }
    }

    /// <summary>Collects the polls that have ended, and starts those that are due. It waits for none.</summary>
    internal async Task AdvanceAsync(CancellationToken cancellationToken)
    {
        foreach (var (cluster, poll) in _running.Where(entry => entry.Value.IsCompleted).ToList())
        {
            _running.Remove(cluster);
            await poll;
        }
        var now = time.GetUtcNow();
        var due = TrackClusters()
            .Where(cluster => !_running.ContainsKey(cluster.Polled) && cluster.Polled.DueAt(now) <= now)
            .OrderByDescending(cluster => cluster.Polled.IsViewed(now))
            .ThenBy(cluster => cluster.Polled.DueAt(now));
        foreach (var (entry, polled) in due)
        {
            if (_running.Count >= (polled.IsViewed(now) ? MaxPolls : MaxBackgroundPolls))
                break;
            _running[polled] = PollAsync(entry, polled, cancellationToken);
        }
    }

    /// <summary>Returns the live clusters, and discards the state of the others.</summary>
    private List<(ResourceEntry Entry, PolledCluster Polled)> TrackClusters()
    {
        var entries = resources.ListClusters(Viewer.Unrestricted).ToList();
        foreach (var removed in _clusters.Keys.Except(entries.Select(entry => entry.Key)))
            _clusters.TryRemove(removed, out _);
        foreach (var entry in entries.Where(entry => _clusters.GetValueOrDefault(entry.Key)?.Uid != entry.Live.Uid))
            _clusters[entry.Key] = new PolledCluster(entry.Live.Uid);
        return entries.ConvertAll(entry => (entry, _clusters[entry.Key]));
    }

    private async Task PollAsync(ResourceEntry entry, PolledCluster polled, CancellationToken cancellationToken)
    {
        var startedAt = time.GetUtcNow();
        var clusterId = (entry.Resource as IMonitoredCluster)?.ClusterId;
        var state = polled.State.WithError("the request failed unexpectedly; see the log of the console");
        try
        {
            var reader = new ClusterStateReader(admins.For(entry.Key), time);
            state = await reader.ReadAsync(polled.State, clusterId, polled.Begin(startedAt), cancellationToken);
        }
        finally
        {
            // After an unexpected failure, the cluster backs off too, so that it does not keep the others from running.
            polled.Finish(state, startedAt, time.GetUtcNow());
            updates.PublishCluster(entry);
        }
    }
}
