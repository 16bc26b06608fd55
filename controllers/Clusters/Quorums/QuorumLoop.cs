using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Contracts;
using GitOpsKafka.Controllers.Clusters.Upgrades;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Migration;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Clusters.Quorums;

/// <summary>
/// Queries the quorum of every cluster for its metadata version and voters. It does so as soon as a broker is ready,
/// and then periodically, because Kafka's own tools can change both. It also records lost disks and restores missing
/// voters.
/// </summary>
internal sealed class QuorumLoop(
    MetadataFactsCache metadataCache,
    IKafkaAdminProvider kafka,
    VoterRestorer voterRestorer,
    DiskLossRecorder diskLosses,
    TimeProvider time,
    ILogger<QuorumLoop> logger
) : ClusterLoop
{
    /// <summary>The time after which a cluster with a complete status is queried again.</summary>
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromSeconds(30);

    public override LoopSettings Settings { get; } =
        new("check the quorum of", ResourceKinds.Clusters)
        {
            RunsOnEveryWorker = true,
            Interval = TimeSpan.FromSeconds(2),
            Watches = WatchCaches.IsWorkloadType,
            Debounce = TimeSpan.FromSeconds(2),
        };

    public override bool IsTriggeredBy(KubeObject? previous, KubeObject live) => previous is not null;

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var (cluster, observed) = (item.Live, item.Observed);
        var lastRefresh = item.State<LastRefresh>();
        var isRefresh = lastRefresh.At is not { } at || time.GetElapsedTime(at) >= RefreshInterval;
        if (isRefresh)
            await diskLosses.CheckAsync(cluster, observed, quorum: null, cancellationToken);
        var isIncomplete = IsIncomplete(cluster, observed);
        var isQueried = (isRefresh || isIncomplete) && CanQueryQuorum(cluster, observed);
        if (isQueried)
            await QueryAsync(cluster, observed, cancellationToken);
        else if (isRefresh && IsQuorumBehindZooKeeperBrokers(cluster, observed))
            await RestoreMigratingVotersAsync(cluster, observed, cancellationToken);
        if (isRefresh)
            lastRefresh.At = time.GetTimestamp();
        return isIncomplete && isQueried
            ? LoopResult.Done
            : LoopResult.After(RefreshInterval - time.GetElapsedTime(lastRefresh.At!.Value));
    }

    public override Task ReleaseAsync(WorkItem item)
    {
        metadataCache.Remove(item.Live.Uid);
        diskLosses.Remove(item.Live.Uid);
        return Task.CompletedTask;
    }

    /// <summary>Whether the status lacks the voters, or the release of an image that a broker runs.</summary>
    private static bool IsIncomplete(KubeObject live, ObservedState observed) =>
        live.Status.Voters is null || ObservedReleases.AreIncomplete(live, NodesOf(live, observed));

    private static ClusterNodes NodesOf(KubeObject live, ObservedState observed) =>
        ClusterNodes.Of(ReadableClusters.Read(live), observed);

    private static bool CanQueryQuorum(KubeObject live, ObservedState observed) =>
        ReadableClusters.Read(live) is { Spec.Zookeeper: null } cluster
        && !cluster.MayHaveZooKeeperBrokers(observed)
        && ClusterNodes.Of(cluster, observed).Roles[^1].Ready > 0;

    /// <summary>Whether a migration has formed its quorum, which the brokers cannot describe yet.</summary>
    private static bool IsQuorumBehindZooKeeperBrokers(KubeObject live, ObservedState observed) =>
        ReadableClusters.Read(live) is { Spec.Zookeeper: null } cluster
        && LiveMigration.Of(cluster, observed)?.Phase
            is MigrationPhase.CopyingMetadata
                or MigrationPhase.MigratingBrokers
                or MigrationPhase.RevertingBrokers;

    /// <summary>
    /// Queries the controllers directly. No phase ends without all voters, so a controller that has lost its volume
    /// would otherwise stop the migration. Each write has the cluster ID, so another Kafka cluster rejects it.
    /// </summary>
    private async Task RestoreMigratingVotersAsync(
        KubeObject live,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var cluster = ReadableClusters.Read(live);
        var controllers = MigrationEndpoints.ControllersOf(cluster, observed);
        try
        {
            QuorumView quorum;
            do
            {
                quorum = await kafka.For(cluster.Key).DescribeControllersAsync(controllers, cancellationToken);
            } while (await voterRestorer.RestoreAsync(cluster, observed, quorum, cancellationToken));
        }
        catch (ServerApiException exception)
        {
            logger.QuorumQueryFailed(exception, cluster.Key);
        }
    }

    /// <summary>
    /// Queries one cluster, after verifying its cluster id. If the address leads to another Kafka cluster, the voters
    /// of that cluster must not be recorded or removed.
    /// </summary>
    private async Task QueryAsync(KubeObject cluster, ObservedState observed, CancellationToken cancellationToken)
    {
        var key = ResourceKinds.ResourceOf(cluster.Key);
        try
        {
            if (
                (await kafka.For(key).DescribeClusterAsync(cancellationToken)).ClusterId
                != KnownClusterId.Of(ReadableClusters.Read(cluster), cluster.Uid, observed)
            )
                return;
            metadataCache.Set(
                cluster.Uid,
                await kafka.For(key).DescribeFeaturesAsync(cancellationToken),
                NodesOf(cluster, observed)
            );
            QuorumView quorum;
            do
            {
                quorum = await kafka.For(key).DescribeQuorumAsync(cancellationToken);
                metadataCache.Set(cluster.Uid, quorum);
                await diskLosses.CheckAsync(cluster, observed, quorum, cancellationToken);
            } while (
                await voterRestorer.RestoreAsync(ReadableClusters.Read(cluster), observed, quorum, cancellationToken)
            );
        }
        catch (ServerApiException exception)
        {
            logger.QuorumQueryFailed(exception, key);
        }
    }

    private sealed class LastRefresh
    {
        public long? At { get; set; }
    }
}
