using System.Collections.Immutable;
using Confluent.Kafka;
using GitOpsKafka.Contracts;

namespace GitOpsKafka.Kafka.Protocol;

/// <summary>
/// ElectLeaders, version 2, which elects the preferred leaders that are in sync. Pure. Source: KIP-460 and
/// https://kafka.apache.org/protocol#The_Messages_ElectLeaders.
/// </summary>
internal static class ElectLeadersMessage
{
    private const string Operation = "elect preferred leaders";
    private const ApiKey Key = ApiKey.ElectLeaders;
    private const byte PreferredElection = 0;

    /// <param name="timeout">How long the controller waits for the election.</param>
    public static BrokerRequest<ImmutableArray<PartitionError>> Create(
        IReadOnlyCollection<PartitionId> partitions,
        TimeSpan timeout
    ) =>
        new(
            Operation,
            new ApiRange(Key, 2, 2),
            version => Write(version, partitions, timeout),
            static (_, response) => Read(response)
        );

    private static byte[] Write(short version, IReadOnlyCollection<PartitionId> partitions, TimeSpan timeout)
    {
        var topics = partitions.GroupBy(partition => partition.Topic, StringComparer.Ordinal).ToList();
        var request = new RequestWriter(Key, version).Byte(PreferredElection).ArrayLength(topics.Count);
        foreach (var topic in topics)
            request.Text(topic.Key).Int32Array([.. topic.Select(partition => partition.Number)]).NoTags();
        return request.Int32((int)timeout.TotalMilliseconds).NoTags().ToArray();
    }

    private static ImmutableArray<PartitionError> Read(ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        KafkaErrors.ThrowIfError(Operation, response.ReadInt16());
        return PartitionErrorReader.Read(Operation, ErrorCode.ElectionNotNeeded, ref response);
    }
}
