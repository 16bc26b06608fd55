using System.Buffers;
using System.Buffers.Binary;
using Confluent.Kafka;
using GitOpsKafka.Adapters.Kafka.Protocol;

namespace GitOpsKafka.Adapters.Kafka.Records;

/// <summary>
/// InitProducerId version 2 and Produce version 9 (Kafka 2.8 and later). See decision 0045 for why Confluent's
/// producer is not used. Source: https://kafka.apache.org/protocol#The_Messages_Produce and
/// #The_Messages_InitProducerId.
/// </summary>
internal static class ProduceMessage
{
    private const short AllReplicas = -1;
    private const int ReplicationTimeoutMs = 25_000;

    /// <summary>More than the request needs for its header, and for each batch with the longest topic name.</summary>
    private const int MaxOverheadBytes = 300;

    public static BrokerRequest<ProducerIdentity> InitProducer { get; } =
        new(
            "get a producer id",
            new ApiRange(ApiKey.InitProducerId, 2, 2),
            static version =>
                new RequestWriter(ApiKey.InitProducerId, version).Text(null).Int32(int.MaxValue).NoTags().ToArray(),
            static (_, bytes) => ReadProducer(bytes)
        );

    /// <summary>Rents a buffer for a request. The caller returns it to the shared pool.</summary>
    public static byte[] RentBuffer(IReadOnlyList<RecordBatch> batches) =>
        ArrayPool<byte>.Shared.Rent(MaxOverheadBytes + batches.Sum(batch => batch.Bytes.Length + MaxOverheadBytes));

    /// <param name="batches">At most one batch for each partition. The partitions have the same leader.</param>
    /// <param name="buffer">The result of <see cref="RentBuffer"/>.</param>
    public static BrokerRequest<ProduceResponse> Create(IReadOnlyList<RecordBatch> batches, byte[] buffer) =>
        new(
            "write records",
            new ApiRange(ApiKey.Produce, 9, 9),
            version => buffer[..Write(version, batches, buffer)],
            static (_, bytes) => Read(bytes)
        )
        {
            WriteBuffered = version => buffer.AsMemory(0, Write(version, batches, buffer)),
        };

    /// <returns>The length of the request.</returns>
    private static int Write(short version, IReadOnlyList<RecordBatch> batches, byte[] buffer)
    {
        var topics = batches.ToLookup(batch => batch.Partition.Topic, StringComparer.Ordinal);
        var start = new RequestWriter(ApiKey.Produce, version)
            .Text(null) // transactional id
            .Int16(AllReplicas)
            .Int32(ReplicationTimeoutMs)
            .ArrayLength(topics.Count);
        var request = new WireWriter(buffer);
        request.Bytes(start.ToArray());
        foreach (var topic in topics)
        {
            request.CompactString(topic.Key);
            request.CompactLength(topic.Count());
            foreach (var batch in topic)
            {
                request.Int32(batch.Partition.Partition);
                request.CompactLength(batch.Bytes.Length);
                request.Bytes(batch.Bytes);
                request.Byte(0); // no tagged fields
            }

            request.Byte(0);
        }

        request.Byte(0);
        BinaryPrimitives.WriteInt32BigEndian(buffer, request.Length - sizeof(int));
        return request.Length;
    }

    private static ProduceResponse Read(ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        var results = new Dictionary<PartitionId, (Error, long)>();
        for (var topics = response.ReadArrayLength(); topics > 0; topics--)
        {
            var topic = response.ReadString() ?? "";
            for (var partitions = response.ReadArrayLength(); partitions > 0; partitions--)
                results[new PartitionId(topic, response.ReadInt32())] = ReadPartition(ref response);
            response.SkipTaggedFields();
        }

        return new ProduceResponse(results, TimeSpan.FromMilliseconds(response.ReadInt32()));
    }

    private static (Error Error, long BaseOffset) ReadPartition(ref ResponseReader response)
    {
        var code = (ErrorCode)response.ReadInt16();
        var baseOffset = response.ReadInt64();
        response.ReadInt64(); // log append time
        response.ReadInt64(); // log start offset
        for (var errors = response.ReadArrayLength(); errors > 0; errors--)
        {
            response.ReadInt32(); // index of the record
            response.ReadUtf8(); // message, which the summary repeats
            response.SkipTaggedFields();
        }

        var error = new Error(code, response.ReadString() ?? "");
        response.SkipTaggedFields();
        return (error, baseOffset);
    }

    private static ProducerIdentity ReadProducer(ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        KafkaErrors.ThrowIfError("get a producer id", response.ReadInt16());
        return new ProducerIdentity(response.ReadInt64(), response.ReadInt16());
    }
}
