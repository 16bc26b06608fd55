using System.Buffers;
using System.Buffers.Binary;
using Confluent.Kafka;

namespace GitOpsKafka.Cli.Run.Broker;

/// <summary>
/// Reads one Kafka request and writes its response. A malformed request causes an <see cref="IOException"/>. Not
/// thread-safe. Source: https://kafka.apache.org/protocol#protocol_types.
/// </summary>
internal sealed class BrokerExchange
{
    private readonly ArrayBufferWriter<byte> _response = new();
    private ReadOnlyMemory<byte> _request;

    /// <param name="request">The request, without its size prefix.</param>
    public BrokerExchange(byte[] request)
    {
        _request = request;
        Api = (BrokerApi)ReadInt16();
        IsSupported = ReadInt16() == VersionOf(Api);
        if (!IsSupported && Api != BrokerApi.ApiVersions)
            throw new IOException($"this version of {Api} is not supported");
        Int32(0).Int32(ReadInt32()); // size and correlation id
        ReadText(); // client id
    }

    public BrokerApi Api { get; }

    public bool IsSupported { get; }

    /// <summary>How long the client is willing to wait for records, if the response has none.</summary>
    public TimeSpan MaxWait { get; set; }

    /// <summary>Returns the only supported version, which is the simplest that has the needed features.</summary>
    public static short VersionOf(BrokerApi api) =>
        api switch
        {
            BrokerApi.Fetch => 4,
            BrokerApi.Produce => 3,
            BrokerApi.OffsetCommit => 2,
            BrokerApi.ListOffsets or BrokerApi.Metadata or BrokerApi.OffsetFetch => 1,
            BrokerApi.JoinGroup or BrokerApi.SaslHandshake => 1,
            _ => 0,
        };

    public ReadOnlySpan<byte> Read(int length)
    {
        if (length > _request.Length)
            throw new IOException("the request is truncated");
        // A negative length encodes null.
        var taken = _request.Span[..Math.Max(length, 0)];
        _request = _request[taken.Length..];
        return taken;
    }

    public short ReadInt16() => BinaryPrimitives.ReadInt16BigEndian(Read(2));

    public int ReadInt32() => BinaryPrimitives.ReadInt32BigEndian(Read(4));

    public long ReadInt64() => BinaryPrimitives.ReadInt64BigEndian(Read(8));

    public string ReadText() => Encoding.UTF8.GetString(Read(ReadInt16()));

    public ReadOnlySpan<byte> ReadBytes() => Read(ReadInt32());

    public BrokerExchange Write(ReadOnlySpan<byte> bytes)
    {
        _response.Write(bytes);
        return this;
    }

    public BrokerExchange Int16(int value) => Write([(byte)(value >> 8), (byte)value]);

    public BrokerExchange Int32(int value) => Int16(value >> 16).Int16(value);

    public BrokerExchange Int64(long value) => Int32((int)(value >> 32)).Int32((int)value);

    public BrokerExchange Code(ErrorCode code) => Int16((int)code);

    public BrokerExchange NoError() => Code(ErrorCode.NoError);

    public BrokerExchange Text(string? value) =>
        value is null ? Int16(-1) : Int16(Encoding.UTF8.GetByteCount(value)).Write(Encoding.UTF8.GetBytes(value));

    public BrokerExchange Bytes(ReadOnlySpan<byte> value) => Int32(value.Length).Write(value);

    /// <summary>Copies the request's list of topics and partitions to the response.</summary>
    /// <param name="handle">Reads and writes the remaining fields of one partition.</param>
    public void ForEachPartition(Action<string, int> handle)
    {
        for (var topics = CopyInt32(); topics > 0; topics--)
        {
            var topic = ReadText();
            Text(topic);
            for (var partitions = CopyInt32(); partitions > 0; partitions--)
                handle(topic, CopyInt32());
        }
    }

    /// <summary>Returns the response, including its size prefix.</summary>
    public byte[] ToResponse()
    {
        var response = _response.WrittenSpan.ToArray();
        BinaryPrimitives.WriteInt32BigEndian(response, response.Length - sizeof(int));
        return response;
    }

    private int CopyInt32()
    {
        var value = ReadInt32();
        Int32(value);
        return value;
    }
}
