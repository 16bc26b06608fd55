using System.Buffers;
using System.Buffers.Binary;
using System.Text;

namespace GitOpsKafka.Adapters.Kafka.Protocol;

/// <summary>
/// Serializes one request in a flexible version, in which lengths are varints and every structure ends with tagged
/// fields. This client sends no tagged fields. Not thread-safe. Source: KIP-482 and
/// https://kafka.apache.org/protocol#protocol_types.
/// </summary>
internal sealed class FlexibleRequest
{
    private readonly ArrayBufferWriter<byte> _body = new();

    public FlexibleRequest(short apiKey, short version)
    {
        var clientId = "gitopskafka"u8;
        Int16(apiKey).Int16(version).Int32(0); // correlation id, constant because requests are not pipelined
        // The client id keeps its non-compact encoding, so that brokers of any version can parse it.
        Int16((short)clientId.Length);
        _body.Write(clientId);
        NoTags();
    }

    public FlexibleRequest Int16(short value)
    {
        BinaryPrimitives.WriteInt16BigEndian(_body.GetSpan(2), value);
        _body.Advance(2);
        return this;
    }

    public FlexibleRequest Int32(int value)
    {
        BinaryPrimitives.WriteInt32BigEndian(_body.GetSpan(4), value);
        _body.Advance(4);
        return this;
    }

    public FlexibleRequest Int64(long value)
    {
        BinaryPrimitives.WriteInt64BigEndian(_body.GetSpan(8), value);
        _body.Advance(8);
        return this;
    }

    public FlexibleRequest Float64(double value)
    {
        BinaryPrimitives.WriteDoubleBigEndian(_body.GetSpan(8), value);
        _body.Advance(8);
        return this;
    }

    public FlexibleRequest Byte(byte value)
    {
        _body.Write<byte>([value]);
        return this;
    }

    public FlexibleRequest Boolean(bool value) => Byte(value ? (byte)1 : (byte)0);

    public FlexibleRequest Uuid(Guid value)
    {
        _body.Write<byte>(value.ToByteArray(bigEndian: true));
        return this;
    }

    public FlexibleRequest Text(string? value) => value is null ? Null() : Bytes(Encoding.UTF8.GetBytes(value));

    public FlexibleRequest Bytes(ReadOnlySpan<byte> value)
    {
        ArrayLength(value.Length);
        _body.Write(value);
        return this;
    }

    /// <summary>Writes the number of items in the array that follows.</summary>
    public FlexibleRequest ArrayLength(int items)
    {
        // The length is written plus one, because zero encodes null.
        for (var remaining = (uint)items + 1; ; remaining >>= 7)
        {
            if (remaining < 0x80)
                return Byte((byte)remaining);
            Byte((byte)(remaining | 0x80));
        }
    }

    public FlexibleRequest Int32Array(IReadOnlyCollection<int> values)
    {
        ArrayLength(values.Count);
        foreach (var value in values)
            Int32(value);
        return this;
    }

    /// <summary>Writes a null array or string.</summary>
    public FlexibleRequest Null() => Byte(0);

    /// <summary>Ends a structure with an empty list of tagged fields.</summary>
    public FlexibleRequest NoTags() => Byte(0);

    /// <summary>Returns the complete request, including its size prefix.</summary>
    public byte[] ToArray()
    {
        var request = new byte[4 + _body.WrittenCount];
        BinaryPrimitives.WriteInt32BigEndian(request, _body.WrittenCount);
        _body.WrittenSpan.CopyTo(request.AsSpan(4));
        return request;
    }
}
