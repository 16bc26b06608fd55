using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Worker.Approvals;

namespace GitOpsKafka.Worker.Topics;

/// <summary>Asks Kafka what a topic or a cluster stores, and who reads it. Thread-safe.</summary>
internal sealed class StoredRecords(IKafkaAdminProvider kafka, TopicClientReader clients) : ILossReader
{
    private readonly CoalescedReads<ResourceKey, KafkaPlacementView> _placements = new();

    public async Task<string?> DescribeAsync(KubeObject live, CancellationToken cancellationToken)
    {
        try
        {
            if (live.Key.Type.Kind == KafkaCluster.KindName)
                return await DescribeClusterAsync(ResourceKinds.ResourceOf(live.Key), cancellationToken);
            return live.Key.Type.Kind == KafkaTopic.KindName && ResourceJson.TryRead<KafkaTopic>(live.Json) is { } topic
                ? await DescribeTopicAsync(topic, cancellationToken)
                : null;
        }
        catch (ServerApiException failure)
        {
            var cause = failure.IsRejection ? "rejects the query" : "does not respond";
            return $"its records are unknown, because Kafka {cause}";
        }
    }

    private async Task<string> DescribeTopicAsync(KafkaTopic topic, CancellationToken cancellationToken)
    {
        var (cluster, name) = (topic.ClusterKey, topic.TopicName);
        var usage = await clients.DescribeAsync(topic, cluster, name, cancellationToken);
        if (
            !clients.MayShow(topic)
            || !(await kafka.For(cluster).DescribeTopicsAsync([name], cancellationToken)).TryGetValue(
                name,
                out var view
            )
        )
            return usage;

        var placement = await TryReadPlacementAsync(cluster, cancellationToken);
        var records = await DescribeRecordsAsync(cluster, view.ListPartitionIds(), placement, cancellationToken);
        return $"topic {name} has {records}; {usage}";
    }

    private async Task<string> DescribeClusterAsync(ResourceKey cluster, CancellationToken cancellationToken)
    {
        var admin = kafka.For(cluster);
        var placement = await admin.DescribePlacementAsync(cancellationToken);
        ImmutableArray<PartitionId> partitions =
        [
            .. from placed in placement.Partitions
            where !placed.Partition.Topic.StartsWith("__", StringComparison.Ordinal)
            select placed.Partition,
        ];
        var records = await DescribeRecordsAsync(cluster, partitions, placement, cancellationToken);
        var groups = await admin.DescribeGroupsAsync(new NameSelection(), cancellationToken);
        return $"the topics of the cluster have {records}; {TopicClients.DescribeGroups(groups)}";
    }

    private async Task<string> DescribeRecordsAsync(
        ResourceKey cluster,
        ImmutableArray<PartitionId> partitions,
        KafkaPlacementView? placement,
        CancellationToken cancellationToken
    )
    {
        var first = await kafka.For(cluster).FindOffsetsAsync(partitions, DateTimeOffset.UnixEpoch, cancellationToken);
        return TopicRecords.Describe(partitions, first, placement);
    }

    /// <returns>Null if Kafka does not report the sizes, as hosted services may not.</returns>
    private async Task<KafkaPlacementView?> TryReadPlacementAsync(
        ResourceKey cluster,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await _placements.ReadAsync(
                cluster,
                () => kafka.For(cluster).DescribePlacementAsync(cancellationToken),
                cancellationToken
            );
        }
        catch (ServerApiException failure) when (failure.IsRejection)
        {
            return null;
        }
    }
}
