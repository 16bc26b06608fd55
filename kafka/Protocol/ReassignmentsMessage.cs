using System.Collections.Immutable;
using GitOpsKafka.Contracts;

namespace GitOpsKafka.Kafka.Protocol;

/// <summary>
/// ListPartitionReassignments, version 0, which returns the reassignments in progress. Pure. Source: KIP-455 and
/// https://kafka.apache.org/protocol#The_Messages_ListPartitionReassignments.
/// </summary>
internal static class ReassignmentsMessage
{
    private const string Operation = "list reassignments";
    private const ApiKey Key = ApiKey.ListPartitionReassignments;

    /// <param name="timeout">How long the controller waits for the request to complete.</param>
    public static BrokerRequest<ImmutableArray<ReassignmentView>> Create(TimeSpan timeout) =>
        new(
            Operation,
            new ApiRange(Key, 0, 0),
            version =>
                new RequestWriter(Key, version).Int32((int)timeout.TotalMilliseconds).NullArray().NoTags().ToArray(),
            static (_, response) => Read(response)
        );

    private static ImmutableArray<ReassignmentView> Read(ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        KafkaErrors.ThrowIfError(Operation, response.ReadInt16(), response.ReadString());
        var reassignments = new List<ReassignmentView>();
        for (var topics = response.ReadArrayLength(); topics > 0; topics--)
        {
            var topic = response.ReadString() ?? "";
            for (var partitions = response.ReadArrayLength(); partitions > 0; partitions--)
            {
                reassignments.Add(
                    new ReassignmentView(
                        new PartitionId(topic, response.ReadInt32()),
                        response.ReadInt32Array(),
                        response.ReadInt32Array(),
                        response.ReadInt32Array()
                    )
                );
                response.SkipTaggedFields();
            }

            response.SkipTaggedFields();
        }

        return
        [
            .. reassignments
                .OrderBy(view => view.Partition.Topic, StringComparer.Ordinal)
                .ThenBy(view => view.Partition.Number),
        ];
    }
}
