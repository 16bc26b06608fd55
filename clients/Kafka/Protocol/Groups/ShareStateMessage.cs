using GitOpsKafka.Clients.Kafka.Calls;

namespace GitOpsKafka.Clients.Kafka.Protocol.Groups;

/// <summary>
/// ReadShareGroupState, version 0, which the share coordinator of a partition serves. It needs ClusterAction. Pure.
/// Source: KIP-932 and https://kafka.apache.org/protocol#The_Messages_ReadShareGroupState.
/// </summary>
internal static class ShareStateMessage
{
    private const string Operation = "read the state of a share group";
    private const byte Acknowledged = 2;
    private const byte Archived = 4;

    private static readonly ApiRange Versions = new(ApiKey.ReadShareGroupState, 0, 0);

    /// <summary>Reads the offsets of a partition that the group has finished.</summary>
    /// <param name="start">
    /// The start offset with the leader epoch that the coordinator has stored. The coordinator would store a higher
    /// epoch, and Kafka 4.2 rejects -1.
    /// </param>
    public static BrokerRequest<ShareState> Create(string group, Guid topicId, CommittedOffset start) =>
        new(Operation, Versions, request => Write(request, group, topicId, start), Read);

    private static void Write(RequestWriter request, string group, Guid topicId, CommittedOffset start)
    {
        request.Text(group).ArrayLength(1).Uuid(topicId);
        request.ArrayLength(1).Int32(start.Partition.Number).Int32(start.LeaderEpoch).NoTags().NoTags();
    }

    private static ShareState Read(ref ResponseReader response)
    {
        response.ReadArrayLength(); // one topic
        response.ReadUuid();
        response.ReadArrayLength(); // one partition
        response.ReadInt32();
        response.ReadSuccess(Operation);
        response.ReadInt32(); // state epoch
        var start = response.ReadInt64();
        var finished = new List<(long From, long To)>();
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            var first = response.ReadInt64();
            var last = response.ReadInt64();
            var state = response.ReadByte();
            response.ReadInt16(); // delivery count
            response.SkipTaggedFields();
            if (state is Acknowledged or Archived)
                finished.Add((first, last + 1));
        }

        return new ShareState(start, finished);
    }
}
