using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;

namespace GitOpsKafka.Clients.Kafka.Protocol.Topics;

/// <summary>
/// ListOffsets, versions 4 to 8, which the leader of the partitions serves. Pure. Source:
/// https://kafka.apache.org/protocol#The_Messages_ListOffsets.
/// </summary>
internal static class ListOffsetsMessage
{
    /// <summary>The timestamp that requests the start offset.</summary>
    public const long Earliest = -2;

    /// <summary>The timestamp that requests the end offset.</summary>
    public const long Latest = -1;

    /// <summary>The timestamp that requests the first offset on the broker's own disk (KIP-405).</summary>
    public const long EarliestLocal = -4;

    /// <summary>The leader epoch that turns off the broker's check of the epoch.</summary>
    public const int AnyEpoch = -1;

    private static readonly ApiRange Versions = new(ApiKey.ListOffsets, 4, 6);

    /// <summary>Version 8 (Kafka 3.5) has the same fields, and adds <see cref="EarliestLocal"/>.</summary>
    private static readonly ApiRange TieredVersions = new(ApiKey.ListOffsets, 8, 8);

    /// <summary>Creates a request for one offset of each partition.</summary>
    /// <param name="partitions">Partitions of one leader, with their epochs, which a former leader rejects.</param>
    /// <param name="timestamp">
    /// <see cref="Earliest"/>, <see cref="Latest"/>, or Unix milliseconds to find the first record at or after that
    /// time. The offset is -1 if there is no such record.
    /// </param>
    /// <param name="readCommitted">Whether the end is the last stable offset instead of the high watermark.</param>
    public static BrokerRequest<Dictionary<PartitionId, CallResult<(long Offset, long Timestamp)>>> Create(
        IReadOnlyList<(PartitionId Id, int LeaderEpoch)> partitions,
        long timestamp,
        bool readCommitted = false
    ) =>
        new(
            "list offsets",
            timestamp == EarliestLocal ? TieredVersions : Versions,
            request =>
            {
                request.Int32(-1); // the replica id of a consumer
                request.Boolean(readCommitted); // the isolation level, which is 1 for read_committed
                request.Partitions(partitions, led => led.Id, led => request.Int32(led.LeaderEpoch).Int64(timestamp));
            },
            (ref response) => response.ReadByPartition((id, ref item) => Read(id, isSearch: timestamp >= 0, ref item))
        );

    private static CallResult<(long Offset, long Timestamp)> Read(
        PartitionId partition,
        bool isSearch,
        ref ResponseReader response
    )
    {
        var error = (ErrorCode)response.ReadInt16();
        var timestamp = response.ReadInt64();
        var offset = response.ReadInt64();
        response.ReadInt32(); // leader epoch
        if (error == ErrorCode.NoError && offset < 0 && !isSearch)
            error = ErrorCode.OffsetNotAvailable;
        return error == ErrorCode.NoError
            ? new((offset, timestamp))
            : new(default, KafkaErrors.ToException($"list the offsets of {partition}", error));
    }
}
