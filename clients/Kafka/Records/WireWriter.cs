using System.Buffers.Binary;
using System.Numerics;

namespace GitOpsKafka.Clients.Kafka.Records;

/// <summary>
/// Writes the primitive types of the Kafka protocol into a buffer that is known to be large enough. Source:
/// https://kafka.apache.org/protocol#protocol_types.
/// </summary>
internal ref struct WireWriter(Span<byte> buffer)
{
    private readonly Span<byte> _buffer = buffer;

    /// <summary>The number of bytes that have been written.</summary>
    public int Length { get; private set; }

    /// <summary>Returns the number of bytes that <see cref="Varint"/> writes.</summary>
    public static int VarintLength(long value) => (BitOperations.Log2(ZigZag(value)) / 7) + 1;

    public void Byte(byte value) => _buffer[Length++] = value;

    public void Int16(short value) => BinaryPrimitives.WriteInt16BigEndian(Take(2), value);

    public void Int32(int value) => BinaryPrimitives.WriteInt32BigEndian(Take(4), value);

    public void Int64(long value) => BinaryPrimitives.WriteInt64BigEndian(Take(8), value);

    public void Bytes(scoped ReadOnlySpan<byte> value) => value.CopyTo(Take(value.Length));

    /// <summary>Writes a signed number, as the fields of a record are encoded.</summary>
    public void Varint(long value) => UnsignedVarint(ZigZag(value));

    private static ulong ZigZag(long value) => (ulong)((value << 1) ^ (value >> 63));

    private void UnsignedVarint(ulong value)
    {
        for (; value >= 0x80; value >>= 7)
            Byte((byte)(value | 0x80));
        Byte((byte)value);
    }

    private Span<byte> Take(int length)
    {
        var taken = _buffer.Slice(Length, length);
        Length += length;
        return taken;
    }
}
