using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;

namespace GitOpsKafka.Clients.Kafka.Protocol.Replicas;

/// <summary>
/// ElectLeaders, version 2, which elects the preferred leaders that are in sync. Pure. Source: KIP-460 and
/// https://kafka.apache.org/protocol#The_Messages_ElectLeaders.
/// </summary>
internal static class ElectLeadersMessage
{
    private const string Operation = "elect preferred leaders";
    private const byte PreferredElection = 0;

    /// <param name="timeout">How long the controller waits for the election.</param>
    public static BrokerRequest<ImmutableArray<PartitionError>> Create(
        IReadOnlyCollection<PartitionId> partitions,
        TimeSpan timeout
    ) =>
        new(
            Operation,
            new ApiRange(ApiKey.ElectLeaders, 2, 2),
            request => request.Byte(PreferredElection).PartitionNumbers(partitions).Milliseconds(timeout),
            Read
        );

    private static ImmutableArray<PartitionError> Read(ref ResponseReader response)
    {
        KafkaErrors.ThrowIfError(Operation, response.ReadInt16());
        return PartitionErrorReader.Read(Operation, ErrorCode.ElectionNotNeeded, ref response);
    }
}
