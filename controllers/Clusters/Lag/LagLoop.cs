using System.Collections.Immutable;
using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Adapters.Lag;
using GitOpsKafka.Platform.Kinds.Clusters.Monitoring;
using GitOpsKafka.Platform.Lag;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Clusters.Lag;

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
) : ILoop, IGaugeSource
{
    private readonly ConsumerLagPoller _poller = new(kafka, time, logger);
    private volatile IReadOnlyDictionary<ResourceKey, LagSettings> _owned = ImmutableDictionary<
        ResourceKey,
        LagSettings
    >.Empty;
    private Dictionary<ResourceKey, LagSettings> _running = [];
    private long? _observedVersion;

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        await _poller.RunAsync(SelectClusters, cancellationToken);
    }

    public IEnumerable<GaugeSample> Collect()
    {
        var snapshots = _poller.Snapshots;
        return _owned
            .Where(cluster => snapshots.ContainsKey(cluster.Key))
            .SelectMany(cluster => LagSeries.Of(cluster.Key, snapshots[cluster.Key], cluster.Value.MaxSeries));
    }

    private IReadOnlyDictionary<ResourceKey, LagSettings> SelectClusters()
    {
        var version = caches.WorkloadVersion + MonitoredClusters.Kinds.Sum(kind => caches.Of(kind.Type).Version);
        if (version != _observedVersion)
        {
            _running = FindRunningClusters();
            _observedVersion = version;
        }

        _owned = _running.Where(cluster => assignment.Owns(cluster.Key)).ToDictionary();
        return _owned;
    }

    /// <summary>Omits clusters without a ready broker. The health conditions already report those.</summary>
    private Dictionary<ResourceKey, LagSettings> FindRunningClusters()
    {
        var observed = ObservedState.Unknown with { Objects = caches.Observe() };
        var running = new Dictionary<ResourceKey, LagSettings>();
        foreach (var (_, cluster) in MonitoredClusters.Of(observed))
        {
            if (cluster.ConsumerLag() is { } settings && cluster.HasReadyBroker(observed))
                running[cluster.Key] = settings;
        }

        return running;
    }
}
