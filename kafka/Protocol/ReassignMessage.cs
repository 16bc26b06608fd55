using System.Collections.Immutable;
using Confluent.Kafka;
using GitOpsKafka.Contracts;

namespace GitOpsKafka.Kafka.Protocol;

/// <summary>
/// AlterPartitionReassignments, versions 0 and 1, which starts or cancels reassignments. Pure. Source: KIP-455 and
/// https://kafka.apache.org/protocol#The_Messages_AlterPartitionReassignments.
/// </summary>
internal static class ReassignMessage
{
    private const ApiKey Key = ApiKey.AlterPartitionReassignments;

    /// <param name="timeout">How long the controller waits for the request to complete.</param>
    public static BrokerRequest<ImmutableArray<PartitionError>> Create(
        IReadOnlyCollection<PartitionPlacement> placements,
        TimeSpan timeout
    ) =>
        Create(
            "reassign partitions",
            [.. placements.Select(placement => (placement.Partition, (ImmutableArray<int>?)placement.Replicas))],
            timeout
        );

    /// <inheritdoc cref="Create(IReadOnlyCollection{PartitionPlacement}, TimeSpan)"/>
    public static BrokerRequest<ImmutableArray<PartitionError>> Cancel(
        IReadOnlyCollection<PartitionId> partitions,
        TimeSpan timeout
    ) =>
        Create(
            "cancel reassignments",
            [.. partitions.Select(partition => (partition, (ImmutableArray<int>?)null))],
            timeout
        );

    private static BrokerRequest<ImmutableArray<PartitionError>> Create(
        string operation,
        (PartitionId Partition, ImmutableArray<int>? Replicas)[] targets,
        TimeSpan timeout
    ) =>
        new(
            operation,
            new ApiRange(Key, 0, 1),
            version => Write(version, targets, timeout),
            (version, response) => Read(operation, version, response)
        );

    private static byte[] Write(
        short version,
        (PartitionId Partition, ImmutableArray<int>? Replicas)[] targets,
        TimeSpan timeout
    )
    {
        var request = new RequestWriter(Key, version).Int32((int)timeout.TotalMilliseconds);
        if (version >= 1)
            request.Boolean(true); // allow a change of the replication factor, as version 0 always does
        var topics = targets.GroupBy(target => target.Partition.Topic, StringComparer.Ordinal).ToList();
        request.ArrayLength(topics.Count);
        foreach (var topic in topics)
        {
            request.Text(topic.Key).ArrayLength(topic.Count());
            foreach (var (partition, replicas) in topic)
                (
                    replicas is { } ids
                        ? request.Int32(partition.Number).Int32Array(ids)
                        : request.Int32(partition.Number).NullArray()
                ).NoTags();
            request.NoTags();
        }

        return request.NoTags().ToArray();
    }

    private static ImmutableArray<PartitionError> Read(string operation, short version, ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        if (version >= 1)
            response.ReadByte(); // whether the replication factor may change
        KafkaErrors.ThrowIfError(operation, response.ReadInt16(), response.ReadString());
        return PartitionErrorReader.Read(operation, ErrorCode.NoReassignmentInProgress, ref response);
    }
}
