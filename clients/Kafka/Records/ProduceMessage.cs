using System.Buffers;
using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol;

namespace GitOpsKafka.Clients.Kafka.Records;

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
            static (version, bytes) => ResponseReader.Parse(ApiKey.Produce, version, bytes, Read)
        )
        {
            WriteBuffered = version => Write(version, batches, buffer),
        };

    private static ReadOnlyMemory<byte> Write(short version, IReadOnlyList<RecordBatch> batches, byte[] buffer)
    {
        var request = new RequestWriter(ApiKey.Produce, version, buffer);
        request.Text(null); // transactional id
        request.Int16(AllReplicas).Int32(ReplicationTimeoutMs);
        request.Partitions(batches, batch => batch.Partition, batch => request.Bytes(batch.Bytes));
        return request.NoTags().AsMemory();
    }

    private static ProduceResponse Read(ref ResponseReader response) =>
        new(
            response.ReadByPartition((_, ref item) => ReadPartition(ref item)),
            TimeSpan.FromMilliseconds(response.ReadInt32())
        );

    private static (Error Error, long BaseOffset) ReadPartition(ref ResponseReader response)
    {
        var code = (ErrorCode)response.ReadInt16();
        var baseOffset = response.ReadInt64();
        response.ReadInt64(); // log append time
        response.ReadInt64(); // log start offset
        if (response.Version < 8)
            return (new Error(code), baseOffset);
        // The message of the batch repeats the errors of its records, each of which has an index and a message.
        response.ReadArray((ref item) => (item.ReadInt32(), item.ReadString()));
        return (new Error(code, response.ReadString() ?? ""), baseOffset);
    }
}
