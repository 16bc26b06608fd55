using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;

namespace GitOpsKafka.Clients.Kafka.Protocol.Groups;

/// <summary>
/// OffsetCommit, version 8, from outside the group. The coordinator accepts it only while the group has no members,
/// and otherwise reports UnknownMemberId. Pure. Source: https://kafka.apache.org/protocol#The_Messages_OffsetCommit.
/// </summary>
internal static class OffsetCommitMessage
{
    private const int NoGeneration = -1;

    /// <summary>With the epoch of the source cluster, a consumer would conclude that the log was truncated.</summary>
    private const int NoLeaderEpoch = -1;

    /// <summary>The response is the first error of any partition, or NoError.</summary>
    public static BrokerRequest<ErrorCode> Create(string group, IReadOnlyList<CommittedOffset> offsets) =>
        new(
            $"commit the offsets of group {group}",
            new ApiRange(ApiKey.OffsetCommit, 8, 8),
            request => Write(request, group, offsets),
            Read
        );

    private static void Write(RequestWriter request, string group, IReadOnlyList<CommittedOffset> offsets)
    {
        request.Text(group).Int32(NoGeneration);
        request.Text(""); // member id
        request.Text(null); // instance id
        request.Partitions(
            offsets,
            offset => offset.Partition,
            offset => request.Int64(offset.Offset).Int32(NoLeaderEpoch).Text(offset.Metadata ?? "")
        );
    }

    private static ErrorCode Read(ref ResponseReader response)
    {
        var errors = response.ReadPartitions((_, ref item) => (ErrorCode)item.ReadInt16());
        return errors.FirstOrDefault(error => error != ErrorCode.NoError, ErrorCode.NoError);
    }
}
