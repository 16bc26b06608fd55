using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Status;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Clusters;

/// <summary>
/// Queries the cluster id of each cluster where Kafka generates the id itself. It does so once, as soon as a broker is
/// ready. This is separate from the status loop, so that a slow Kafka does not delay the status.
/// </summary>
internal sealed class ClusterIdLoop(ClusterIdCache ids, IKafkaAdminProvider kafka) : ClusterLoop
{
    public override LoopSettings Settings { get; } =
        new("query the cluster id of", ResourceKinds.Clusters)
        {
            RunsOnEveryWorker = true,
            Watches = WatchCaches.IsWorkloadType,
        };

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        if (ids.Get(item.Live.Uid) is null && ClusterStatus.NeedsClusterIdLookup(item.Live, item.Observed))
            ids.Set(item.Live.Uid, (await kafka.For(item.Resource).DescribeClusterAsync(cancellationToken)).ClusterId);
        return LoopResult.Done;
    }
}
