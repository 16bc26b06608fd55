namespace GitOpsKafka.Backup.Format;

/// <summary>Reads the varints and byte strings of the format.</summary>
/// <remarks>Every method throws <see cref="InvalidDataException"/> if the data is malformed.</remarks>
internal ref struct ByteReader(ReadOnlySpan<byte> data)
{
    private readonly ReadOnlySpan<byte> _data = data;

    public int Position { get; private set; }

    public readonly bool IsAtEnd => Position == _data.Length;

    public readonly ReadOnlySpan<byte> Rest => _data[Position..];

    public long ReadUnsigned()
    {
        var value = 0UL;
        for (var shift = 0; shift < 64 && Position < _data.Length; shift += 7)
        {
            var next = _data[Position++];
            value |= (ulong)(next & 0x7F) << shift;
            if (next < 0x80)
                return (long)value;
        }

        throw new InvalidDataException("a number is malformed");
    }

    /// <summary>Reads a zigzag-encoded number.</summary>
    public long ReadSigned()
    {
        var value = ReadUnsigned();
        return (value >>> 1) ^ -(value & 1);
    }

    /// <summary>Reads an unsigned number that fits into an <see cref="int"/>.</summary>
    public int ReadLength()
    {
        var value = ReadUnsigned();
        return value is >= 0 and <= int.MaxValue ? (int)value : throw new InvalidDataException("a length is invalid");
    }

    public ReadOnlySpan<byte> ReadBytes(long length)
    {
        if (length < 0 || length > _data.Length - Position)
            throw new InvalidDataException("a length exceeds the data");
        var bytes = _data.Slice(Position, (int)length);
        Position += bytes.Length;
        return bytes;
    }

    /// <summary>Reads a byte string as Kafka encodes it: with a signed length, which is -1 for null.</summary>
    public ReadOnlySpan<byte> ReadNullable(out bool isNull)
    {
        var length = ReadSigned();
        isNull = length == -1;
        return ReadBytes(isNull ? 0 : length);
    }
}
