using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Worker.Clusters.Upgrades;

/// <summary>
/// Queries the metadata version before a downgrade, and in every pass until all nodes run the older release. A node
/// that cannot read the metadata never starts, and the status may not show yet that the version was raised. When it
/// does, the planner blocks the change. With ZooKeeper, the status is always updated first.
/// </summary>
internal sealed class DowngradeGuard(IKafkaAdminProvider kafka, MetadataFactsCache metadataCache) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        if (
            run.Cluster.Spec.Zookeeper is not null
            || KafkaVersions.Find(run.Cluster.Spec.Version) is not { } target
            || !run.Nodes.Nodes.Any(node => IsNewer(node.Pod, target))
        )
            return new ClusterStepResult.Continue();
        try
        {
            return await FindWaitReasonAsync(run, target, cancellationToken) is { } reason
                ? new ClusterStepResult.Wait(reason)
                : new ClusterStepResult.Continue();
        }
        catch (ServerApiException exception)
        {
            return ShouldRespond(run.Nodes)
                ? new ClusterStepResult.Wait($"Kafka to report its metadata version ({exception.Message})")
                : new ClusterStepResult.Continue();
        }
    }

    /// <returns>The reason to wait; null if the target release can read the metadata.</returns>
    private async Task<string?> FindWaitReasonAsync(
        ClusterRun run,
        KafkaVersion target,
        CancellationToken cancellationToken
    )
    {
        if (run.Live is not { } live)
            return null;
        var admin = kafka.For(run.Cluster.Key);
        if (
            (await admin.DescribeClusterAsync(cancellationToken)).ClusterId
            != KnownClusterId.Of(run.Cluster, live.Uid, run.Observed)
        )
            return "the cluster's address to reach this cluster (a different Kafka cluster responds there)";
        var features = await admin.DescribeFeaturesAsync(cancellationToken);
        var level = features.Finalized.GetValueOrDefault(MetadataVersions.Feature);
        if (MetadataSupport.IsKnownToSupport(target, level, ObservedReleases.Of(live)))
            return null;
        metadataCache.Set(live.Uid, features, run.Nodes);
        var cannot = target.IsKnown ? "cannot" : "is not known to";
        return $"the status to report metadata version {MetadataVersions.NameOf(level)}, which Kafka "
            + $"{target.Text} {cannot} read";
    }

    /// <summary>Compares release lines, because all patch releases of a line read the same metadata.</summary>
    private static bool IsNewer(PodView pod, KafkaVersion target) =>
        pod.Version is { } version && KafkaVersions.IsOlder(target.Line, KafkaVersions.LineOf(version));

    /// <summary>
    /// Returns whether the cluster is healthy enough to wait for its response. Otherwise the older release may be what
    /// repairs it, and nodes that are down cannot get worse.
    /// </summary>
    private static bool ShouldRespond(ClusterNodes nodes) =>
        nodes.Nodes.Any(node => node is { IsBroker: true, Pod.IsReady: true })
        && nodes.Nodes.All(node => node.Pod.FailureReason is null);
}
