using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;

namespace GitOpsKafka.Clients.Kafka.Protocol.Replicas;

/// <summary>
/// Parses the per-partition results of a response, which are grouped by topic: partition number, error code and
/// message. Pure.
/// </summary>
internal static class PartitionErrorReader
{
    /// <summary>Returns the errors of the partitions that failed.</summary>
    /// <param name="operation">Describes the request in error messages.</param>
    /// <param name="noOpError">The error code that means that there was nothing to do. It counts as success.</param>
    /// <exception cref="NotControllerException">A partition has this error, which applies to all of them.</exception>
    /// <exception cref="IOException">The response is malformed.</exception>
    public static ImmutableArray<PartitionError> Read(
        string operation,
        ErrorCode noOpError,
        ref ResponseReader response
    )
    {
        return [.. response.ReadPartitions(ReadError).OfType<PartitionError>()];

        PartitionError? ReadError(PartitionId partition, ref ResponseReader item)
        {
            var (error, message) = ((ErrorCode)item.ReadInt16(), item.ReadString());
            if (error == ErrorCode.NotController)
                throw new NotControllerException();
            return error == ErrorCode.NoError || error == noOpError
                ? null
                : new(partition, (int)error, KafkaErrors.Describe($"{operation}: {partition}", error, message));
        }
    }
}
