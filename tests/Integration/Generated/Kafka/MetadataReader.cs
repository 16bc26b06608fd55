using System.Buffers.Binary;
using System.Buffers.Text;

namespace GitOpsKafka.Tests.Integration.Generated.Kafka;

/// <summary>
/// Reads the primitive types of Kafka's record format and of its flexible message versions. It shares no code with the
/// product's clients. Not thread-safe. Source: https://kafka.apache.org/protocol#protocol_types.
/// </summary>
internal sealed class MetadataReader(ReadOnlyMemory<byte> bytes)
{
    private ReadOnlyMemory<byte> _rest = bytes;

    public int Remaining => _rest.Length;

    public MetadataReader Take(int length) => new(Next(length));

    public void Skip(int length) => Next(length);

    public byte ReadByte() => Next(1).Span[0];

    public short ReadInt16() => BinaryPrimitives.ReadInt16BigEndian(Next(2).Span);

    public int ReadInt32() => BinaryPrimitives.ReadInt32BigEndian(Next(4).Span);

    public long ReadInt64() => BinaryPrimitives.ReadInt64BigEndian(Next(8).Span);

    public double ReadDouble() => BinaryPrimitives.ReadDoubleBigEndian(Next(8).Span);

    public string ReadUuid() => Base64Url.EncodeToString(Next(16).Span);

    public int ReadUnsignedVarint()
    {
        var value = 0;
        for (var shift = 0; ; shift += 7)
        {
            var next = ReadByte();
            value |= (next & 0x7f) << shift;
            if (next < 0x80)
                return value;
        }
    }

    public int ReadVarint()
    {
        var zigzag = ReadUnsignedVarint();
        return (zigzag >>> 1) ^ -(zigzag & 1);
    }

    public string? ReadNullableString()
    {
        var length = ReadUnsignedVarint() - 1;
        return length < 0 ? null : Encoding.UTF8.GetString(Next(length).Span);
    }

    public string ReadString() => ReadNullableString() ?? throw new InvalidDataException("A required string is null.");

    public T[] ReadArray<T>(Func<T> readItem) =>
        [.. Enumerable.Range(0, Math.Max(0, ReadUnsignedVarint() - 1)).Select(_ => readItem())];

    public int[] ReadInt32Array() => ReadArray(ReadInt32);

    /// <summary>Returns the tagged fields that end a structure, by tag.</summary>
    public Dictionary<int, MetadataReader> ReadTags()
    {
        var fields = new Dictionary<int, MetadataReader>();
        for (var count = ReadUnsignedVarint(); count > 0; count--)
        {
            var tag = ReadUnsignedVarint();
            fields[tag] = Take(ReadUnsignedVarint());
        }

        return fields;
    }

    private ReadOnlyMemory<byte> Next(int length)
    {
        var next = _rest[..length];
        _rest = _rest[length..];
        return next;
    }
}
