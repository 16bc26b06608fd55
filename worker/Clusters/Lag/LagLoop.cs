using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Clients.Lag;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;

namespace GitOpsKafka.Worker.Clusters.Lag;

/// <summary>
/// Polls and exports the consumer lag of the clusters that this worker owns, so that no series is exported twice. A
/// scrape never waits for Kafka.
/// </summary>
internal sealed class LagLoop(
    WatchCaches caches,
    WorkerAssignment assignment,
    IKafkaAdminProvider kafka,
    TimeProvider time,
    ILogger<ConsumerLagPoller> logger
) : ControlLoop, IGaugeSource
{
    private readonly ConsumerLagPoller _poller = new(kafka, time, logger);
    private readonly ConcurrentDictionary<ResourceKey, IMonitoredCluster> _clusters = new();

    public override LoopSettings Settings { get; } = new("poll the consumer lag of", MonitoredClusters.Types);

    public override bool Selects(KubeObject live, ObservedState observed) =>
        !live.IsTerminating && MonitoredClusters.TryRead(live)?.ConsumerLag() is not null;

    public override bool IsTriggeredBy(KubeObject? previous, KubeObject live) =>
        previous?.Generation != live.Generation;

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var cluster = MonitoredClusters.TryRead(item.Live)!;
        // The health conditions already report a cluster without a ready broker.
        if (!cluster.HasReadyBroker(item.Observed))
        {
            _poller.Discard(cluster.Key);
            return LoopResult.After(ConsumerLagPoller.Tick);
        }

        _clusters[cluster.Key] = cluster;
        var settings = cluster.ConsumerLag()!;
        var startedAt = time.GetTimestamp();
        await _poller.PollAsync(cluster.Key, settings, cancellationToken);
        return LoopResult.After(_poller.IntervalOf(cluster.Key, settings) - time.GetElapsedTime(startedAt));
    }

    public override Task ReleaseAsync(WorkItem item)
    {
        _poller.Discard(item.Resource);
        _clusters.TryRemove(item.Resource, out _);
        return Task.CompletedTask;
    }

    /// <summary>Checks the assignment and the brokers again, because both can change between two polls.</summary>
    public IEnumerable<GaugeSample> Collect()
    {
        var (snapshots, observed) = (_poller.Snapshots, new ObservedState(caches.Observe()));
        return from cluster in _clusters.Values
            where snapshots.ContainsKey(cluster.Key) && assignment.Owns(cluster.Key) && cluster.HasReadyBroker(observed)
            from sample in LagSeries.Of(cluster.Key, snapshots[cluster.Key], cluster.ConsumerLag()!.MaxSeries)
            select sample;
    }
}
