namespace GitOpsKafka.Core.Ports;

/// <summary>Constants of Kafka's CreateTopics and CreatePartitions requests.</summary>
public static class TopicRequests
{
    /// <summary>Selects the cluster's default partition count or replication factor. Source: KIP-464.</summary>
    public const int ClusterDefault = -1;

    /// <summary>
    /// The maximum number of metadata records that a KRaft controller writes for one request. Source:
    /// <c>MAX_RECORDS_PER_USER_OP</c> in Kafka's <c>QuorumController</c>.
    /// </summary>
    public const int MaxMetadataRecords = 10_000;

    /// <summary>Kafka's error code TOPIC_ALREADY_EXISTS.</summary>
    public const int AlreadyExistsError = 36;

    /// <summary>Kafka's error code INVALID_PARTITIONS.</summary>
    public const int InvalidPartitionsError = 37;

    /// <summary>
    /// Returns the number of metadata records for a new topic: one for the topic, one per partition and one per
    /// configuration key.
    /// </summary>
    public static int MetadataRecords(int partitions, int configs) => 1 + partitions + configs;
}
