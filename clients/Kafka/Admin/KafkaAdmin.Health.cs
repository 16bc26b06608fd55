using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Configs;
using GitOpsKafka.Clients.Kafka.Protocol.Quorums;
using GitOpsKafka.Clients.Kafka.Protocol.Replicas;
using GitOpsKafka.Clients.Kafka.Protocol.Topics;

namespace GitOpsKafka.Clients.Kafka.Admin;

// Reads the health of a cluster. It sends one request for all partitions, one to each live broker for its log
// directories, one for the quorum, and one more while partitions are under-replicated.
public sealed partial class KafkaAdmin
{
    /// <summary>
    /// Health is polled every few seconds, also for unhealthy clusters. If a request takes longer, its result is
    /// unknown until the next poll.
    /// </summary>
    private static readonly TimeSpan MaxHealthTimeout = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Opens a new connection for each request, and the metadata is read without the pool too. A pooled connection
    /// could lead to a broker that is no longer ready and has stale metadata, and a request could wait for a free
    /// connection during a bulk change.
    /// </summary>
    private readonly BrokerCalls _healthCalls;

    /// <summary>Reads the partitions, the log directories and, if requested, the quorum.</summary>
    /// <exception cref="ServerApiException">
    /// No broker responded, or <c>min.insync.replicas</c> could not be read.
    /// </exception>
    public async Task<KafkaHealthView> DescribeHealthAsync(bool hasQuorum, CancellationToken cancellationToken)
    {
        var clusterMetadata = await _metadata.ReadAsync(_unpooledCalls, topics: null, cancellationToken);
        var brokers = clusterMetadata.Cluster.Brokers;
        var logDirs = await _healthCalls.RequestEachAsync(brokers, LogDirsMessage.Request, cancellationToken);
        // A broker that just stopped stays in the metadata for a few seconds, and a hung broker uses up the whole
        // timeout. The remaining requests therefore go only to brokers that responded.
        ImmutableArray<BrokerView> responsive =
        [
            .. brokers.Where(broker => logDirs[broker.Id] is Observed<ImmutableArray<LogDirView>>.Known),
        ];
        var quorum = hasQuorum ? await ObserveQuorumAsync(responsive, cancellationToken) : null;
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
    private async Task<Observed<QuorumView>> ObserveQuorumAsync(
        ImmutableArray<BrokerView> responsive,
        CancellationToken cancellationToken
    ) =>
        responsive.IsEmpty
            ? new Observed<QuorumView>.Unknown($"{QuorumMessage.Request.Operation}: no broker responded")
            : await _healthCalls.TryRequestAsync(responsive[0], QuorumMessage.Request, cancellationToken);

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
        var minInSyncByTopic = await _healthCalls.RequestAnyAsync(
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
