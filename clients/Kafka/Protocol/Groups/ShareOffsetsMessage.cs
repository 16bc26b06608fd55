using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;

namespace GitOpsKafka.Clients.Kafka.Protocol.Groups;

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
            static (ref response) => response.ReadMap(ReadGroup)
        );

    private static (string Group, CallResult<List<CommittedOffset>> Offsets) ReadGroup(ref ResponseReader response)
    {
        var group = response.ReadString() ?? "";
        var topics = response.ReadArray(ReadTopic);
        var error = response.ReadItemError();
        if (error.Code is ErrorCode.NoError or ErrorCode.GroupIdNotFound)
            return (group, new([.. topics.SelectMany(offsets => offsets)]));
        return (group, new(null, KafkaErrors.ToException($"read the offsets of share group {group}", error)));
    }

    private static List<CommittedOffset> ReadTopic(ref ResponseReader response)
    {
        var topic = response.ReadString() ?? "";
        response.ReadUuid(); // topic ID
        return response.ReadArray((ref item) => ReadPartition(new PartitionId(topic, item.ReadInt32()), ref item));
    }

    private static CommittedOffset ReadPartition(PartitionId partition, ref ResponseReader response)
    {
        var offset = response.ReadInt64();
        var epoch = response.ReadInt32();
        // A partition without a leader has an error, which must not hide the offsets of the other partitions.
        var isKnown = !response.ReadItemError().IsError;
        return new CommittedOffset(partition, isKnown ? offset : -1, Metadata: null) { LeaderEpoch = epoch };
    }
}
