using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Replication;
using GitOpsKafka.Worker.Clusters.Upgrades;

namespace GitOpsKafka.Worker.Clusters.Replication;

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
