using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Clusters.Upgrades;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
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
    WatchCaches caches,
    MetadataFactsCache metadataCache,
    IKafkaAdminProvider kafka,
    VoterRestorer voterRestorer,
    DiskLossRecorder diskLosses,
    TimeProvider time,
    ILogger<QuorumLoop> logger
) : ILoop
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    /// <summary>The number of passes after which clusters with a complete status are queried again.</summary>
    private const int FullRefreshPasses = 15;

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        for (var pass = 0; !cancellationToken.IsCancellationRequested; pass++)
        {
            await RefreshAsync(isFullRefresh: pass % FullRefreshPasses == 0, cancellationToken);
            await Task.Delay(Interval, time, cancellationToken);
        }
    }

    private async Task RefreshAsync(bool isFullRefresh, CancellationToken cancellationToken)
    {
        var observed = ObservedState.Unknown with { Objects = caches.Observe() };
        var clusters = ReadableClusters.Of(observed).Where(cluster => !cluster.IsTerminating).ToList();
        var uids = clusters.Select(cluster => cluster.Uid).ToHashSet(StringComparer.Ordinal);
        metadataCache.RetainOnly(uids);
        diskLosses.RetainOnly(uids);
        foreach (var cluster in clusters.Where(_ => isFullRefresh))
            await diskLosses.CheckAsync(cluster, observed, quorum: null, cancellationToken);
        // Query the clusters concurrently, so that an unreachable cluster does not delay the others.
        await Task.WhenAll(
            clusters
                .Where(cluster =>
                    CanQueryQuorum(cluster, observed) && (isFullRefresh || IsIncomplete(cluster, observed))
                )
                .Select(cluster => QueryAsync(cluster, observed, cancellationToken))
        );
    }

    /// <summary>Whether the status lacks the voters, or the release of an image that a broker runs.</summary>
    private static bool IsIncomplete(KubeObject live, ObservedState observed) =>
        live.At("status", "voters") is null || ObservedReleases.AreIncomplete(live, NodesOf(live, observed));

    private static ClusterNodes NodesOf(KubeObject live, ObservedState observed) =>
        ClusterNodes.Of(ReadableClusters.Read(live), observed);

    private static bool CanQueryQuorum(KubeObject live, ObservedState observed) =>
        ReadableClusters.Read(live) is { Spec.Zookeeper: null } cluster
        && ClusterNodes.Of(cluster, observed).Roles[^1].Ready > 0;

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
            } while (await voterRestorer.RestoreAsync(key, quorum, cancellationToken));
        }
        catch (KafkaAdminException exception)
        {
            logger.QuorumQueryFailed(exception, key);
        }
    }
}
