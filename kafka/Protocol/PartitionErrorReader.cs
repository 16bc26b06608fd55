using System.Collections.Immutable;
using Confluent.Kafka;
using GitOpsKafka.Contracts;

namespace GitOpsKafka.Kafka.Protocol;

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
        var errors = new List<PartitionError>();
        for (var topics = response.ReadArrayLength(); topics > 0; topics--)
        {
            var topic = response.ReadString() ?? "";
            for (var partitions = response.ReadArrayLength(); partitions > 0; partitions--)
                ReadPartition(operation, noOpError, topic, ref response, errors);
            response.SkipTaggedFields();
        }

        return [.. errors];
    }

    private static void ReadPartition(
        string operation,
        ErrorCode noOpError,
        string topic,
        ref ResponseReader response,
        List<PartitionError> errors
    )
    {
        var (partition, error, message) = (
            new PartitionId(topic, response.ReadInt32()),
            (ErrorCode)response.ReadInt16(),
            response.ReadString()
        );
        response.SkipTaggedFields();
        if (error == ErrorCode.NotController)
            throw new NotControllerException();
        if (error != ErrorCode.NoError && error != noOpError)
            errors.Add(
                new PartitionError(
                    partition,
                    (int)error,
                    KafkaErrors.Describe($"{operation}: {partition}", error, message)
                )
            );
    }
}
