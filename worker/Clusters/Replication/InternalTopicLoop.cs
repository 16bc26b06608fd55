using GitOpsKafka.Contracts;
using GitOpsKafka.Controllers.Clusters.Upgrades;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Replication;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Clusters.Replication;

/// <summary>Reports Kafka's internal topics in the status. Kafka creates each one when a client first needs it.</summary>
internal sealed class InternalTopicLoop(
    IKafkaAdminProvider kafka,
    MetadataFactsCache facts,
    ILogger<InternalTopicLoop> logger
) : ClusterLoop
{
    public override LoopSettings Settings { get; } =
        new("check the internal topics of", ResourceKinds.Clusters) { Interval = TimeSpan.FromSeconds(30) };

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var (live, admin) = (item.Live, kafka.For(item.Resource));
        if (ClusterNodes.Of(ReadableClusters.Read(live), item.Observed).Roles[^1].Ready == 0)
            return LoopResult.Done;
        try
        {
            // The address may lead to another Kafka cluster.
            if ((await admin.DescribeClusterAsync(cancellationToken)).ClusterId == live.Status.ClusterId)
                facts.Set(live, await admin.DescribeTopicsAsync(InternalTopics.Names, cancellationToken));
        }
        catch (ServerApiException failure)
        {
            logger.HealthQueryFailed(item.Resource, failure.Message);
        }

        return LoopResult.Done;
    }
}
