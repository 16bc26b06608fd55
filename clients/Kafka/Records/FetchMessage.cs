using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol;

namespace GitOpsKafka.Clients.Kafka.Records;

/// <summary>
/// Fetch, versions 11 to 13, for committed records and without a fetch session. Source:
/// https://kafka.apache.org/protocol#The_Messages_Fetch.
/// </summary>
internal static class FetchMessage
{
    private const string Operation = "fetch records";
    private const int DefaultMaxWaitMs = 500;
    private const byte ReadCommitted = 1;
    private const int DivergingEpochTag = 0;

    private const short OldestVersion = 11;
    private const short TopicIdVersion = 13;

    /// <summary>
    /// Creates a request that names topics by id, so it never returns the records of a recreated topic. It needs Kafka
    /// 3.1.
    /// </summary>
    /// <param name="reads">Partitions with the same leader. The broker fills the response in this order.</param>
    /// <param name="maxBytes">The size of the response. The first batch is returned even if it is larger.</param>
    /// <param name="getBuffer">Returns the array that receives a response of the given length.</param>
    /// <param name="maxWaitMs">How long the broker may wait if it has no records to return.</param>
    public static BrokerRequest<FetchResponse> Create(
        IReadOnlyList<PartitionRead> reads,
        int maxBytes,
        Func<int, byte[]> getBuffer,
        int maxWaitMs = DefaultMaxWaitMs
    ) =>
        new(
            Operation,
            new ApiRange(ApiKey.Fetch, TopicIdVersion, TopicIdVersion),
            version => Write(version, reads, maxBytes, maxWaitMs),
            static (version, bytes) => Read(version, bytes)
        )
        {
            GetBuffer = getBuffer,
        };

    /// <summary>
    /// Creates a request that uses the names of the topics if the broker or a topic has no ids. The response may then
    /// be from a recreated topic, and it may not report a truncated log.
    /// </summary>
    public static BrokerRequest<FetchResponse> ByIdOrName(IReadOnlyList<PartitionRead> reads, int maxBytes)
    {
        var hasIds = reads.All(read => read.Partition.TopicId != Guid.Empty);
        var versions = new ApiRange(ApiKey.Fetch, OldestVersion, hasIds ? TopicIdVersion : (short)(TopicIdVersion - 1));
        return Create(reads, maxBytes, static length => new byte[length]) with { Versions = versions };
    }

    private static byte[] Write(short version, IReadOnlyList<PartitionRead> reads, int maxBytes, int maxWaitMs)
    {
        var request = new RequestWriter(ApiKey.Fetch, version)
            .Int32(-1) // the replica id of a consumer
            .Int32(maxWaitMs)
            .Int32(1) // minimum bytes
            .Int32(maxBytes)
            .Byte(ReadCommitted)
            .Int32(0) // session id
            .Int32(-1) // the session epoch that requests no session
            .ArrayLength(reads.Count);
        // A topic can be listed more than once, which keeps the order of the partitions across topics.
        foreach (var read in reads)
        {
            if (version >= TopicIdVersion)
                request.Uuid(read.Partition.TopicId);
            else
                request.Text(read.Partition.Id.Topic);
            request
                .ArrayLength(1)
                .Int32(read.Partition.Id.Number)
                .Int32(read.Partition.LeaderEpoch)
                .Int64(read.Position);
            if (version >= 12)
                request.Int32(read.LastEpoch);
            request
                .Int64(-1) // the log start offset of a follower
                .Int32(Math.Min(read.MaxBytes, maxBytes))
                .NoTags()
                .NoTags();
        }

        return request.ArrayLength(0).Text("").NoTags().ToArray(); // no forgotten topics, and no rack
    }

    private static FetchResponse Read(short version, byte[] bytes)
    {
        var response = new ResponseReader(bytes, ApiKey.Fetch.IsFlexible(version));
        var throttle = TimeSpan.FromMilliseconds(response.ReadInt32());
        KafkaErrors.ThrowIfError(Operation, response.ReadInt16());
        response.ReadInt32(); // session id
        var partitions = new Dictionary<(Guid?, string?, int), FetchedPartition>();
        for (var topics = response.ReadArrayLength(); topics > 0; topics--)
        {
            Guid? topicId = version >= TopicIdVersion ? response.ReadUuid() : null;
            var name = version < TopicIdVersion ? response.ReadString() : null;
            for (var count = response.ReadArrayLength(); count > 0; count--)
                partitions[(topicId, name, response.ReadInt32())] = ReadPartition(ref response, bytes);
            response.SkipTaggedFields();
        }

        return new FetchResponse(throttle, partitions);
    }

    private static FetchedPartition ReadPartition(ref ResponseReader response, byte[] bytes)
    {
        var error = (ErrorCode)response.ReadInt16();
        response.ReadInt64(); // high watermark
        var lastStableOffset = response.ReadInt64();
        var logStartOffset = response.ReadInt64();
        var aborted = new List<(long FirstOffset, long ProducerId)>();
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            var producerId = response.ReadInt64();
            aborted.Add((response.ReadInt64(), producerId));
            response.SkipTaggedFields();
        }

        aborted.Sort();
        var preferredReplica = response.ReadInt32();
        var batches = response.ReadBytes();
        _ = bytes.AsSpan().Overlaps(batches, out var start);
        var isDiverging = false;
        for (var tags = response.ReadTagCount(); tags > 0; tags--)
            isDiverging |= response.ReadTaggedField(out _) == DivergingEpochTag;
        var segment = new ArraySegment<byte>(bytes, start, batches.Length);
        return new FetchedPartition(error, lastStableOffset, isDiverging, aborted, segment, logStartOffset)
        {
            IsRedirected = preferredReplica >= 0,
        };
    }
}
