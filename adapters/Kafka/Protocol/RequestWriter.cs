using System.Buffers;
using System.Buffers.Binary;
using System.Text;

namespace GitOpsKafka.Adapters.Kafka.Protocol;

/// <summary>
/// Serializes one request. In a flexible version, lengths are varints and every structure ends with tagged fields.
/// This client sends no tagged fields. Not thread-safe. Source: KIP-482 and
/// https://kafka.apache.org/protocol#protocol_types.
/// </summary>
internal sealed class RequestWriter
{
    private const int NullLength = -1;

    private readonly ArrayBufferWriter<byte> _body = new();
    private readonly bool _isFlexible;

    public RequestWriter(ApiKey apiKey, short version)
    {
        _isFlexible = apiKey.IsFlexible(version);
        var clientId = "gitopskafka"u8;
        Int16((short)apiKey).Int16(version).Int32(0); // correlation id, constant because requests are not pipelined
        // The client id keeps its non-compact encoding, so that brokers of any version can parse it.
        Int16((short)clientId.Length);
        _body.Write(clientId);
        NoTags();
    }

    public RequestWriter Int16(short value)
    {
        BinaryPrimitives.WriteInt16BigEndian(_body.GetSpan(2), value);
        _body.Advance(2);
        return this;
    }

    public RequestWriter Int32(int value)
    {
        BinaryPrimitives.WriteInt32BigEndian(_body.GetSpan(4), value);
        _body.Advance(4);
        return this;
    }

    public RequestWriter Int64(long value)
    {
        BinaryPrimitives.WriteInt64BigEndian(_body.GetSpan(8), value);
        _body.Advance(8);
        return this;
    }

    public RequestWriter Float64(double value)
    {
        BinaryPrimitives.WriteDoubleBigEndian(_body.GetSpan(8), value);
        _body.Advance(8);
        return this;
    }

    public RequestWriter Byte(byte value)
    {
        _body.Write<byte>([value]);
        return this;
    }

    public RequestWriter Boolean(bool value) => Byte(value ? (byte)1 : (byte)0);

    public RequestWriter Uuid(Guid value)
    {
        _body.Write<byte>(value.ToByteArray(bigEndian: true));
        return this;
    }

    public RequestWriter Text(string? value)
    {
        var bytes = value is null ? null : Encoding.UTF8.GetBytes(value);
        var length = bytes?.Length ?? NullLength;
        if (_isFlexible)
            ArrayLength(length);
        else
            Int16(checked((short)length));
        _body.Write<byte>(bytes);
        return this;
    }

    public RequestWriter Bytes(ReadOnlySpan<byte> value)
    {
        ArrayLength(value.Length);
        _body.Write(value);
        return this;
    }

    /// <summary>Writes the number of items in the array that follows.</summary>
    public RequestWriter ArrayLength(int items)
    {
        if (!_isFlexible)
            return Int32(items);
        // The length is written plus one, because zero encodes null.
        for (var remaining = (uint)(items + 1); ; remaining >>= 7)
        {
            if (remaining < 0x80)
                return Byte((byte)remaining);
            Byte((byte)(remaining | 0x80));
        }
    }

    public RequestWriter Int32Array(IReadOnlyCollection<int> values)
    {
        ArrayLength(values.Count);
        foreach (var value in values)
            Int32(value);
        return this;
    }

    public RequestWriter NullArray() => ArrayLength(NullLength);

    /// <summary>Ends a structure with an empty list of tagged fields, if the version has them.</summary>
    public RequestWriter NoTags() => _isFlexible ? Byte(0) : this;

    /// <summary>Returns the complete request, including its size prefix.</summary>
    public byte[] ToArray()
    {
        var request = new byte[4 + _body.WrittenCount];
        BinaryPrimitives.WriteInt32BigEndian(request, _body.WrittenCount);
        _body.WrittenSpan.CopyTo(request.AsSpan(4));
        return request;
    }
}
