using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Status;
using GitOpsKafka.Worker.Clusters.Upgrades;

namespace GitOpsKafka.Worker.Clusters;

/// <summary>
/// Queries the cluster id of each cluster where Kafka generates the id itself. It does so once, as soon as a broker is
/// ready. This is separate from the status loop, so that a slow Kafka does not delay the status.
/// </summary>
internal sealed class ClusterIdLoop(MetadataFactsCache facts, IKafkaAdminProvider kafka) : ClusterLoop
{
    public override LoopSettings Settings { get; } =
        new("query the cluster id of", ResourceKinds.Clusters)
        {
            RunsOnEveryWorker = true,
            Watches = WatchCaches.IsWorkloadType,
        };

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var live = item.Live;
        if (ClusterStatus.NeedsClusterIdLookup(live, item.Observed) && facts.GetUnreported(live)?.ClusterId is null)
            facts.Set(live.Uid, await kafka.For(item.Resource).DescribeClusterAsync(cancellationToken));
        return LoopResult.Done;
    }
}
