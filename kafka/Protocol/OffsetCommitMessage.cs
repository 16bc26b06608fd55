using Confluent.Kafka;

namespace GitOpsKafka.Kafka.Protocol;

/// <summary>
/// OffsetCommit, version 8, from outside the group. The coordinator accepts it only while the group has no members,
/// and otherwise reports UnknownMemberId. Pure. Source: https://kafka.apache.org/protocol#The_Messages_OffsetCommit.
/// </summary>
internal static class OffsetCommitMessage
{
    private const ApiKey Key = ApiKey.OffsetCommit;
    private const int NoGeneration = -1;

    /// <summary>With the epoch of the source cluster, a consumer would conclude that the log was truncated.</summary>
    private const int NoLeaderEpoch = -1;

    /// <summary>The response is the first error of any partition, or NoError.</summary>
    public static BrokerRequest<ErrorCode> Create(string group, IReadOnlyList<CommittedOffset> offsets) =>
        new(
            $"commit the offsets of group {group}",
            new ApiRange(Key, 8, 8),
            version => Write(version, group, offsets),
            static (_, bytes) => Read(bytes)
        );

    private static byte[] Write(short version, string group, IReadOnlyList<CommittedOffset> offsets)
    {
        var topics = offsets.ToLookup(offset => offset.Partition.Topic, StringComparer.Ordinal);
        var request = new RequestWriter(Key, version)
            .Text(group)
            .Int32(NoGeneration)
            .Text("") // member id
            .Text(null) // instance id
            .ArrayLength(topics.Count);
        foreach (var topic in topics)
        {
            request.Text(topic.Key).ArrayLength(topic.Count());
            foreach (var offset in topic)
            {
                request.Int32(offset.Partition.Number).Int64(offset.Offset).Int32(NoLeaderEpoch);
                request.Text(offset.Metadata ?? "").NoTags();
            }

            request.NoTags();
        }

        return request.NoTags().ToArray();
    }

    private static ErrorCode Read(ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        for (var topics = response.ReadArrayLength(); topics > 0; topics--)
        {
            response.ReadUtf8(); // name
            for (var partitions = response.ReadArrayLength(); partitions > 0; partitions--)
            {
                response.ReadInt32(); // partition
                var error = (ErrorCode)response.ReadInt16();
                if (error != ErrorCode.NoError)
                    return error;
                response.SkipTaggedFields();
            }

            response.SkipTaggedFields();
        }

        return ErrorCode.NoError;
    }
}
