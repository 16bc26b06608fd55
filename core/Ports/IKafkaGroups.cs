using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Core.Ports;

/// <summary>
/// Reads the consumer groups of one Kafka cluster, and the offsets and retention that their lag depends on. A call
/// throws <see cref="ServerApiException"/> only if no broker is reachable. Data that an individual broker does not
/// report is marked as unknown in the result. Implementations are thread-safe.
/// </summary>
public interface IKafkaGroups
{
    /// <summary>
    /// Describes the selected groups, including those without members. The groups of Kafka Connect workers and
    /// schema registries are omitted, because they commit no offsets.
    /// </summary>
    Task<ConsumerGroupsView> DescribeGroupsAsync(NameSelection groups, CancellationToken cancellationToken);

    /// <summary>Reads the start and end offsets of partitions. A partition that does not exist is omitted.</summary>
    Task<IReadOnlyDictionary<PartitionId, Observed<OffsetRange>>> ListOffsetsAsync(
        IReadOnlyCollection<PartitionId> partitions,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Finds the first record of each partition whose timestamp is at or after a time. The value is null if there is
    /// no such record. A partition that does not exist is omitted.
    /// </summary>
    Task<IReadOnlyDictionary<PartitionId, Observed<TimedOffset?>>> FindOffsetsAsync(
        IReadOnlyCollection<PartitionId> partitions,
        DateTimeOffset time,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Skips the transaction markers and aborted records at the start of each range. One call reads a limited amount of
    /// data. A partition is omitted if its leader does not return its records, which needs a Read ACL.
    /// </summary>
    Task<IReadOnlyDictionary<PartitionId, NextRecord>> FindNextRecordsAsync(
        IReadOnlyDictionary<PartitionId, OffsetRange> ranges,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Reads the IDs of topics, which change when a topic is recreated. A topic that does not exist is omitted, and so
    /// is a topic that has no ID.
    /// </summary>
    Task<IReadOnlyDictionary<string, string>> DescribeTopicIdsAsync(
        IReadOnlyCollection<string> topics,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Reads the effective retention of topics. A topic whose configuration cannot be read is omitted.
    /// </summary>
    Task<IReadOnlyDictionary<string, RetentionLimits>> DescribeRetentionAsync(
        IReadOnlyCollection<string> topics,
        CancellationToken cancellationToken
    );
}
