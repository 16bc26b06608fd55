using Confluent.Kafka;
using GitOpsKafka.Adapters.Kafka.Protocol;

namespace GitOpsKafka.Adapters.Kafka.Records;

/// <summary>
/// Fetch, version 13 (Kafka 3.1 and later), for committed records and without a fetch session. It names topics by id,
/// so it never returns the records of a recreated topic. Source: https://kafka.apache.org/protocol#The_Messages_Fetch.
/// </summary>
internal static class FetchMessage
{
    private const string Operation = "fetch records";
    private const int DefaultMaxWaitMs = 500;
    private const byte ReadCommitted = 1;
    private const int DivergingEpochTag = 0;

    private static readonly ApiRange Versions = new(ApiKey.Fetch, 13, 13);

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
            Versions,
            version => Write(version, reads, maxBytes, maxWaitMs),
            static (_, bytes) => Read(bytes)
        )
        {
            GetBuffer = getBuffer,
        };

    private static byte[] Write(short version, IReadOnlyList<PartitionRead> reads, int maxBytes, int maxWaitMs)
    {
        var request = new RequestWriter(Versions.Key, version)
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
            request
                .Uuid(read.Partition.TopicId)
                .ArrayLength(1)
                .Int32(read.Partition.Id.Partition)
                .Int32(read.Partition.LeaderEpoch)
                .Int64(read.Position)
                .Int32(read.LastEpoch)
                .Int64(-1) // the log start offset of a follower
                .Int32(Math.Min(read.MaxBytes, maxBytes))
                .NoTags()
                .NoTags();
        }

        return request.ArrayLength(0).Text("").NoTags().ToArray(); // no forgotten topics, and no rack
    }

    private static FetchResponse Read(byte[] bytes)
    {
        var response = new ResponseReader(bytes);
        var throttle = TimeSpan.FromMilliseconds(response.ReadInt32());
        KafkaErrors.ThrowIfError(Operation, response.ReadInt16());
        response.ReadInt32(); // session id
        var partitions = new Dictionary<(Guid, int), FetchedPartition>();
        for (var topics = response.ReadArrayLength(); topics > 0; topics--)
        {
            var topicId = response.ReadUuid();
            for (var count = response.ReadArrayLength(); count > 0; count--)
                partitions[(topicId, response.ReadInt32())] = ReadPartition(ref response, bytes);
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
