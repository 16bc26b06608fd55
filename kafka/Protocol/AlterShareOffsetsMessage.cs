using Confluent.Kafka;

namespace GitOpsKafka.Kafka.Protocol;

/// <summary>
/// AlterShareGroupOffsets, version 0. The coordinator creates a missing group, and reports NonEmptyGroup while the
/// group has members. Pure. Source: https://kafka.apache.org/protocol#The_Messages_AlterShareGroupOffsets.
/// </summary>
internal static class AlterShareOffsetsMessage
{
    private static readonly ApiRange Versions = new(ApiKey.AlterShareGroupOffsets, 0, 0);

    /// <summary>The response is the error of the group, the first error of any partition, or NoError.</summary>
    public static BrokerRequest<ErrorCode> Create(string group, IReadOnlyList<CommittedOffset> offsets) =>
        new(
            $"set the start offsets of share group {group}",
            Versions,
            version => Write(version, group, offsets),
            static (_, bytes) => Read(bytes)
        );

    private static byte[] Write(short version, string group, IReadOnlyList<CommittedOffset> offsets)
    {
        var topics = offsets.ToLookup(offset => offset.Partition.Topic, StringComparer.Ordinal);
        var request = new RequestWriter(Versions.Key, version).Text(group).ArrayLength(topics.Count);
        foreach (var topic in topics)
        {
            request.Text(topic.Key).ArrayLength(topic.Count());
            foreach (var offset in topic)
                request.Int32(offset.Partition.Number).Int64(offset.Offset).NoTags();
            request.NoTags();
        }

        return request.NoTags().ToArray();
    }

    private static ErrorCode Read(ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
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
