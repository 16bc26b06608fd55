using System.Buffers;
using Confluent.Kafka;
using GitOpsKafka.Contracts;
using GitOpsKafka.Kafka.Protocol;

namespace GitOpsKafka.Kafka.Records;

/// <summary>
/// InitProducerId version 2 and Produce versions 7 to 9. See decision 0045 for why Confluent's producer is not
/// used. Source: https://kafka.apache.org/protocol#The_Messages_Produce and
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
            static request => request.Text(null).Int32(int.MaxValue),
            static (ref response) =>
            {
                KafkaErrors.ThrowIfError("get a producer id", response.ReadInt16());
                return new ProducerIdentity(response.ReadInt64(), response.ReadInt16());
            }
        );

    /// <summary>Rents a buffer for a request. The caller returns it to the shared pool.</summary>
    public static byte[] RentBuffer(IReadOnlyList<RecordBatch> batches) =>
        ArrayPool<byte>.Shared.Rent(MaxOverheadBytes + batches.Sum(batch => batch.Bytes.Length + MaxOverheadBytes));

    /// <param name="batches">At most one batch for each partition. The partitions have the same leader.</param>
    /// <param name="buffer">The result of <see cref="RentBuffer"/>.</param>
    public static BrokerRequest<ProduceResponse> Create(IReadOnlyList<RecordBatch> batches, byte[] buffer) =>
        new(
            "write records",
            new ApiRange(ApiKey.Produce, 7, 9),
            version => Write(version, batches, buffer).ToArray(),
            static (version, bytes) => Read(version, bytes)
        )
        {
            WriteBuffered = version => Write(version, batches, buffer),
        };

    private static ReadOnlyMemory<byte> Write(short version, IReadOnlyList<RecordBatch> batches, byte[] buffer)
    {
        var topics = batches.ToLookup(batch => batch.Partition.Topic, StringComparer.Ordinal);
        var request = new RequestWriter(ApiKey.Produce, version, buffer)
            .Text(null) // transactional id
            .Int16(AllReplicas)
            .Int32(ReplicationTimeoutMs)
            .ArrayLength(topics.Count);
        foreach (var topic in topics)
        {
            request.Text(topic.Key).ArrayLength(topic.Count());
            foreach (var batch in topic)
                request.Int32(batch.Partition.Number).Bytes(batch.Bytes).NoTags();
            request.NoTags();
        }

        return request.NoTags().AsMemory();
    }

    private static ProduceResponse Read(short version, ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes, ApiKey.Produce.IsFlexible(version));
        var results = new Dictionary<PartitionId, (Error, long)>();
        for (var topics = response.ReadArrayLength(); topics > 0; topics--)
        {
            var topic = response.ReadString() ?? "";
            for (var partitions = response.ReadArrayLength(); partitions > 0; partitions--)
                results[new PartitionId(topic, response.ReadInt32())] = ReadPartition(version, ref response);
            response.SkipTaggedFields();
        }

        return new ProduceResponse(results, TimeSpan.FromMilliseconds(response.ReadInt32()));
    }

    private static (Error Error, long BaseOffset) ReadPartition(short version, ref ResponseReader response)
    {
        var code = (ErrorCode)response.ReadInt16();
        var baseOffset = response.ReadInt64();
        response.ReadInt64(); // log append time
        response.ReadInt64(); // log start offset
        if (version < 8)
            return (new Error(code), baseOffset);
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
}
