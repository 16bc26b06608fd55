using System.Collections.Immutable;
using GitOpsKafka.Contracts;
using GitOpsKafka.Kafka;
using GitOpsKafka.Kafka.Protocol;
using GitOpsKafka.Platform.Observation;

namespace GitOpsKafka.Adapters.Kafka.Admin;

/// <summary>
/// Reads the health of a cluster. It sends one request for all partitions, one to each live broker for its log
/// directories, one for the quorum, and one more while partitions are under-replicated. Thread-safe.
/// </summary>
/// <param name="metadataCalls">Reads the metadata. Like <paramref name="calls"/>, it must not use a pool.</param>
/// <param name="calls">
/// Opens a new connection for each request. A pooled connection could lead to a broker that is no longer ready and has
/// stale metadata, and a request could wait for a free connection during a bulk change.
/// </param>
internal sealed class KafkaHealth(KafkaMetadata metadata, BrokerCalls metadataCalls, BrokerCalls calls)
{
    /// <summary>Reads the partitions, the log directories and, if requested, the quorum.</summary>
    /// <exception cref="ServerApiException">
    /// No broker responded, or <c>min.insync.replicas</c> could not be read.
    /// </exception>
    public async Task<KafkaHealthView> DescribeAsync(bool hasQuorum, CancellationToken cancellationToken)
    {
        var clusterMetadata = await metadata.ReadAsync(metadataCalls, topics: null, cancellationToken);
        var brokers = clusterMetadata.Cluster.Brokers;
        var logDirs = await calls.RequestEachAsync(brokers, LogDirsMessage.Request, cancellationToken);
        // A broker that just stopped stays in the metadata for a few seconds, and a hung broker uses up the whole
        // timeout. The remaining requests therefore go only to brokers that responded.
        ImmutableArray<BrokerView> responsive =
        [
            .. brokers.Where(broker => logDirs[broker.Id] is Observed<ImmutableArray<LogDirView>>.Known),
        ];
        var quorum = hasQuorum ? await DescribeQuorumAsync(responsive, cancellationToken) : null;
        var partitions = await WithMinInSyncAsync(
            [.. ToPartitionHealth(clusterMetadata)],
            responsive,
            cancellationToken
        );
        return new KafkaHealthView(partitions, quorum, logDirs);
    }

    /// <summary>
    /// Queries only the first broker. A broker that knows no quorum leader waits for one, and every other broker would
    /// wait as long.
    /// </summary>
    private async Task<Observed<QuorumView>> DescribeQuorumAsync(
        ImmutableArray<BrokerView> responsive,
        CancellationToken cancellationToken
    ) =>
        responsive.IsEmpty
            ? new Observed<QuorumView>.Unknown($"{QuorumMessage.Request.Operation}: no broker responded")
            : await calls.TryRequestAsync(responsive[0], QuorumMessage.Request, cancellationToken);

    private async Task<ImmutableArray<PartitionHealth>> WithMinInSyncAsync(
        ImmutableArray<PartitionHealth> partitions,
        ImmutableArray<BrokerView> responsive,
        CancellationToken cancellationToken
    )
    {
        var topics = partitions
            .Where(partition => partition.IsUnderReplicated)
            .Select(partition => partition.Topic)
            .ToHashSet(StringComparer.Ordinal);
        if (topics.Count == 0)
            return partitions;
        var minInSyncByTopic = await calls.RequestAnyAsync(
            responsive,
            MinimumInSyncMessage.Create(topics),
            cancellationToken
        );
        return
        [
            .. partitions.Select(partition =>
                minInSyncByTopic.TryGetValue(partition.Topic, out var minimum)
                    ? partition with
                    {
                        MinInSyncReplicas = minimum,
                    }
                    : partition
            ),
        ];
    }

    private static IEnumerable<PartitionHealth> ToPartitionHealth(MetadataView clusterMetadata) =>
        from topic in clusterMetadata.Topics
        from partition in topic.Partitions
        select new PartitionHealth(topic.Name, partition, null);
}
