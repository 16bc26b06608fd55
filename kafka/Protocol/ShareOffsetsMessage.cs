using Confluent.Kafka;
using GitOpsKafka.Contracts;

namespace GitOpsKafka.Kafka.Protocol;

/// <summary>
/// DescribeShareGroupOffsets, version 0 (Kafka 4.1 and later), which the coordinator of the group serves. Pure.
/// Source: KIP-932 and https://kafka.apache.org/protocol#The_Messages_DescribeShareGroupOffsets.
/// </summary>
internal static class ShareOffsetsMessage
{
    /// <summary>
    /// Reads the start offsets of all partitions to which the groups have subscribed. An offset is -1 until the group
    /// acknowledges a record. Kafka also returns -1, without an error, if the share coordinator has failed.
    /// </summary>
    /// <param name="groups">Groups that have the same coordinator.</param>
    public static BrokerRequest<Dictionary<string, CallResult<List<CommittedOffset>>>> Create(
        IReadOnlyCollection<string> groups
    ) =>
        new(
            "read share group offsets",
            new ApiRange(ApiKey.DescribeShareGroupOffsets, 0, 0),
            request => request.ArrayOf(groups, group => request.Text(group).NullArray()), // all topics
            Read
        );

    private static Dictionary<string, CallResult<List<CommittedOffset>>> Read(ref ResponseReader response)
    {
        var groups = new Dictionary<string, CallResult<List<CommittedOffset>>>(StringComparer.Ordinal);
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            var group = response.ReadString() ?? "";
            var offsets = new List<CommittedOffset>();
            for (var topics = response.ReadArrayLength(); topics > 0; topics--)
                ReadTopic(ref response, offsets);
            var error = response.ReadItemError();
            response.SkipTaggedFields();
            groups[group] = error.Code is ErrorCode.NoError or ErrorCode.GroupIdNotFound
                ? new(offsets)
                : new(null, KafkaErrors.ToException($"read the offsets of share group {group}", error));
        }

        return groups;
    }

    private static void ReadTopic(ref ResponseReader response, List<CommittedOffset> offsets)
    {
        var topic = response.ReadString() ?? "";
        response.ReadUuid(); // topic ID
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            var partition = new PartitionId(topic, response.ReadInt32());
            var offset = response.ReadInt64();
            var epoch = response.ReadInt32();

            // A partition without a leader has an error, which must not hide the offsets of the other partitions.
            var isKnown = !response.ReadItemError().IsError;
            response.SkipTaggedFields();
            offsets.Add(new CommittedOffset(partition, isKnown ? offset : -1, Metadata: null) { LeaderEpoch = epoch });
        }

        response.SkipTaggedFields();
    }
}
