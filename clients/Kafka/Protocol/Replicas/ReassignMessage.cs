using Confluent.Kafka;

namespace GitOpsKafka.Clients.Kafka.Protocol.Replicas;

/// <summary>
/// AlterPartitionReassignments, versions 0 and 1, which starts or cancels reassignments. Pure. Source: KIP-455 and
/// https://kafka.apache.org/protocol#The_Messages_AlterPartitionReassignments.
/// </summary>
internal static class ReassignMessage
{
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
            new ApiRange(ApiKey.AlterPartitionReassignments, 0, 1),
            request =>
            {
                request.Milliseconds(timeout);
                if (request.Version >= 1)
                    request.Boolean(true); // allow a change of the replication factor, as version 0 always does
                request.Partitions(
                    targets,
                    target => target.Partition,
                    target => WriteReplicas(request, target.Replicas)
                );
            },
            (ref response) => Read(operation, ref response)
        );

    private static RequestWriter WriteReplicas(RequestWriter request, ImmutableArray<int>? replicas) =>
        replicas is { } ids ? request.Int32Array(ids) : request.NullArray();

    private static ImmutableArray<PartitionError> Read(string operation, ref ResponseReader response)
    {
        if (response.Version >= 1)
            response.ReadByte(); // whether the replication factor may change
        response.ReadSuccess(operation);
        return PartitionErrorReader.Read(operation, ErrorCode.NoReassignmentInProgress, ref response);
    }
}
