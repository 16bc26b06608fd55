using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;

namespace GitOpsKafka.Clients.Kafka.Protocol.Groups;

/// <summary>
/// AlterShareGroupOffsets, version 0. The coordinator creates a missing group, and reports NonEmptyGroup while the
/// group has members. Pure. Source: https://kafka.apache.org/protocol#The_Messages_AlterShareGroupOffsets.
/// </summary>
internal static class AlterShareOffsetsMessage
{
    /// <summary>The response is the error of the group, the first error of any partition, or NoError.</summary>
    public static BrokerRequest<ErrorCode> Create(string group, IReadOnlyList<CommittedOffset> offsets) =>
        new(
            $"set the start offsets of share group {group}",
            new ApiRange(ApiKey.AlterShareGroupOffsets, 0, 0),
            request =>
                request.Text(group).Partitions(offsets, start => start.Partition, start => request.Int64(start.Offset)),
            Read
        );

    private static ErrorCode Read(ref ResponseReader response)
    {
        if (response.ReadItemError() is { IsError: true } groupError)
            return groupError.Code;
        for (var topics = response.ReadArrayLength(); topics > 0; topics--)
        {
            response.ReadUtf8(); // name
            response.ReadUuid(); // topic ID
            for (var partitions = response.ReadArrayLength(); partitions > 0; partitions--)
            {
                response.ReadInt32(); // partition
                if (response.ReadItemError() is { IsError: true } error)
                    return error.Code;
                response.SkipTaggedFields();
            }

            response.SkipTaggedFields();
        }

        return ErrorCode.NoError;
    }
}
