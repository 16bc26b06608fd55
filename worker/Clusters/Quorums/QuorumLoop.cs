using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Migration;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Worker.Clusters.Upgrades;

namespace GitOpsKafka.Worker.Clusters.Quorums;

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
        var (live, observed) = (item.Live, item.Observed);
        var lastRefresh = item.State<LastRefresh>();
        var isRefresh = lastRefresh.At is not { } at || time.GetElapsedTime(at) >= RefreshInterval;
        if (isRefresh)
            await diskLosses.CheckAsync(live, observed, quorum: null, cancellationToken);
        var cluster = ReadableClusters.Read(live);
        var nodes = ClusterNodes.Of(cluster, observed);
        var isIncomplete = IsIncomplete(live, nodes);
        var isQueried = (isRefresh || isIncomplete) && CanQueryQuorum(cluster, nodes, observed);
        try
        {
            if (isQueried)
                await QueryAsync(live, nodes, observed, cancellationToken);
            else if (isRefresh && IsQuorumBehindZooKeeperBrokers(cluster, observed))
                await RestoreMigratingVotersAsync(cluster, observed, cancellationToken);
        }
        catch (ServerApiException exception)
        {
            logger.QuorumQueryFailed(exception, cluster.Key);
        }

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
    private static bool IsIncomplete(KubeObject live, ClusterNodes nodes) =>
        live.Status.Voters is null || ObservedReleases.AreIncomplete(live, nodes);

    private static bool CanQueryQuorum(KafkaCluster cluster, ClusterNodes nodes, ObservedState observed) =>
        cluster.Spec.Zookeeper is null && !cluster.MayHaveZooKeeperBrokers(observed) && nodes.Roles[^1].Ready > 0;

    /// <summary>Whether a migration has formed its quorum, which the brokers cannot describe yet.</summary>
    private static bool IsQuorumBehindZooKeeperBrokers(KafkaCluster cluster, ObservedState observed) =>
        cluster.Spec.Zookeeper is null
        && LiveMigration.Of(cluster, observed)?.Phase
            is MigrationPhase.CopyingMetadata
                or MigrationPhase.MigratingBrokers
                or MigrationPhase.RevertingBrokers;

    /// <summary>
    /// Queries the controllers directly. No phase ends without all voters, so a controller that has lost its volume
    /// would otherwise stop the migration. Each write has the cluster ID, so another Kafka cluster rejects it.
    /// </summary>
    private async Task RestoreMigratingVotersAsync(
        KafkaCluster cluster,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var controllers = MigrationEndpoints.ControllersOf(cluster, observed);
        QuorumView quorum;
        do
        {
            quorum = await kafka.For(cluster.Key).DescribeControllersAsync(controllers, cancellationToken);
        } while (await voterRestorer.RestoreAsync(cluster, observed, quorum, cancellationToken));
    }

    /// <summary>
    /// Queries one cluster, after verifying its cluster id. If the address leads to another Kafka cluster, the voters
    /// of that cluster must not be recorded or removed.
    /// </summary>
    private async Task QueryAsync(
        KubeObject live,
        ClusterNodes nodes,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var cluster = ReadableClusters.Read(live);
        var admin = kafka.For(cluster.Key);
        var clusterId = (await admin.DescribeClusterAsync(cancellationToken)).ClusterId;
        if (clusterId != KnownClusterId.Of(cluster, live.Uid, observed))
            return;
        metadataCache.Set(live.Uid, await admin.DescribeFeaturesAsync(cancellationToken), nodes);
        QuorumView quorum;
        do
        {
            quorum = await admin.DescribeQuorumAsync(cancellationToken);
            metadataCache.Set(live.Uid, quorum);
            await diskLosses.CheckAsync(live, observed, quorum, cancellationToken);
        } while (await voterRestorer.RestoreAsync(cluster, observed, quorum, cancellationToken));
    }

    private sealed class LastRefresh
    {
        public long? At { get; set; }
    }
}
