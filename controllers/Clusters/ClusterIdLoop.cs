using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Kinds.Clusters.Status;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Clusters;

/// <summary>
/// Queries the cluster id of each cluster where Kafka generates the id itself. It does so once, as soon as a broker is
/// ready. This is separate from the status loop, so that a slow Kafka does not delay the status of other clusters.
/// </summary>
internal sealed class ClusterIdLoop(
    WatchCaches caches,
    ClusterIdCache ids,
    IKafkaAdminProvider kafka,
    TimeProvider time,
    ILogger<ClusterIdLoop> logger
) : ClusterLoop(caches, time)
{
    private readonly MessageDeduplicator _failures = new(time);

    protected override async Task<bool> ReconcileAsync(
        KubeObject cluster,
        ObservedState observed,
        CancellationToken cancellationToken
    ) =>
        ids.Get(cluster.Uid) is not null
        || !ClusterStatus.NeedsClusterIdLookup(cluster, observed)
        || await QueryClusterIdAsync(cluster, cancellationToken);

    private async Task<bool> QueryClusterIdAsync(KubeObject cluster, CancellationToken cancellationToken)
    {
        var key = ResourceKinds.ResourceOf(cluster.Key);
        try
        {
            ids.Set(cluster.Uid, (await kafka.For(key).DescribeClusterAsync(cancellationToken)).ClusterId);
            return true;
        }
        catch (KafkaAdminException exception)
        {
            if (_failures.IsNew(cluster, exception.Message))
                logger.ClusterIdQueryFailed(exception, key);
            return false;
        }
    }
}
