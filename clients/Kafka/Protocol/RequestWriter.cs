using System.Buffers.Binary;

namespace GitOpsKafka.Clients.Kafka.Protocol;

/// <summary>
/// Serializes one request. In a flexible version, lengths are varints and every structure ends with tagged fields.
/// This client sends no tagged fields. Not thread-safe. Source: KIP-482 and
/// https://kafka.apache.org/protocol#protocol_types.
/// </summary>
internal sealed class RequestWriter
{
    private const int NullLength = -1;
    private const int InitialCapacity = 256;

    private readonly bool _isFlexible;
    private byte[] _buffer;
    private int _length = sizeof(int); // the size prefix

    /// <param name="buffer">A reused array for a large request. A larger array replaces it if it is too small.</param>
    public RequestWriter(ApiKey apiKey, short version, byte[]? buffer = null)
    {
        _buffer = buffer ?? new byte[InitialCapacity];
        _isFlexible = apiKey.IsFlexible(version);
        Version = version;
        var clientId = "gitopskafka"u8;
        Int16((short)apiKey).Int16(version).Int32(0); // correlation id, constant because requests are not pipelined
        // The client id keeps its non-compact encoding, so that brokers of any version can parse it.
        Int16((short)clientId.Length);
        Append(clientId);
        NoTags();
    }

    public short Version { get; }

    /// <summary>Returns a complete request with the fields that the function writes.</summary>
    public static byte[] Serialize(ApiKey apiKey, short version, Action<RequestWriter> write)
    {
        var request = new RequestWriter(apiKey, version);
        write(request);
        return request.NoTags().ToArray();
    }

    public RequestWriter Int16(short value)
    {
        BinaryPrimitives.WriteInt16BigEndian(Take(2), value);
        return this;
    }

    public RequestWriter Int32(int value)
    {
        BinaryPrimitives.WriteInt32BigEndian(Take(4), value);
        return this;
    }

    public RequestWriter Int64(long value)
    {
        BinaryPrimitives.WriteInt64BigEndian(Take(8), value);
        return this;
    }

    public RequestWriter Float64(double value)
    {
        BinaryPrimitives.WriteDoubleBigEndian(Take(8), value);
        return this;
    }

    public RequestWriter Byte(byte value)
    {
        Take(1)[0] = value;
        return this;
    }

    public RequestWriter Boolean(bool value) => Byte(value ? (byte)1 : (byte)0);

    public RequestWriter Milliseconds(TimeSpan value) => Int32((int)value.TotalMilliseconds);

    public RequestWriter Uuid(Guid value)
    {
        Append(value.ToByteArray(bigEndian: true));
        return this;
    }

    public RequestWriter Text(string? value)
    {
        var bytes = value is null ? null : Encoding.UTF8.GetBytes(value);
        var length = bytes?.Length ?? NullLength;
        if (_isFlexible)
            ArrayLength(length);
        else if (length <= short.MaxValue)
            Int16((short)length);
        else
            throw new IOException($"a name has {length} bytes, but Kafka allows at most {short.MaxValue}");
        Append(bytes);
        return this;
    }

    public RequestWriter Bytes(ReadOnlySpan<byte> value)
    {
        ArrayLength(value.Length);
        Append(value);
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

    public RequestWriter TextArray(IReadOnlyCollection<string> values)
    {
        ArrayLength(values.Count);
        foreach (var value in values)
            Text(value);
        return this;
    }

    /// <summary>Writes an array of structures, and ends each with its tagged fields.</summary>
    public RequestWriter ArrayOf<T>(IReadOnlyCollection<T> items, Action<T> write)
    {
        ArrayLength(items.Count);
        foreach (var item in items)
        {
            write(item);
            NoTags();
        }

        return this;
    }

    /// <summary>Writes an array of topics, each with one structure for each of its partitions.</summary>
    /// <param name="write">Writes the fields after the partition number.</param>
    public RequestWriter Partitions<T>(IEnumerable<T> items, Func<T, PartitionId> idOf, Action<T> write)
    {
        var topics = items.GroupBy(item => idOf(item).Topic, StringComparer.Ordinal).ToList();
        return ArrayOf(topics, topic => Text(topic.Key).ArrayOf(topic.ToList(), WritePartition));

        void WritePartition(T item)
        {
            Int32(idOf(item).Number);
            write(item);
        }
    }

    /// <summary>Writes an array of topics, each with the numbers of its partitions.</summary>
    public RequestWriter PartitionNumbers(IEnumerable<PartitionId> partitions)
    {
        var topics = partitions.GroupBy(id => id.Topic, id => id.Number, StringComparer.Ordinal).ToList();
        return ArrayOf(topics, topic => Text(topic.Key).Int32Array([.. topic]));
    }

    public RequestWriter NullArray() => ArrayLength(NullLength);

    /// <summary>Ends a structure with an empty list of tagged fields, if the version has them.</summary>
    public RequestWriter NoTags() => _isFlexible ? Byte(0) : this;

    /// <summary>Returns the complete request, including its size prefix.</summary>
    public byte[] ToArray() => AsMemory().ToArray();

    /// <summary>Returns the same bytes as <see cref="ToArray"/> without copying them.</summary>
    public ReadOnlyMemory<byte> AsMemory()
    {
        BinaryPrimitives.WriteInt32BigEndian(_buffer, _length - sizeof(int));
        return _buffer.AsMemory(0, _length);
    }

    private void Append(ReadOnlySpan<byte> bytes) => bytes.CopyTo(Take(bytes.Length));

    private Span<byte> Take(int length)
    {
        if (_length + length > _buffer.Length)
            Array.Resize(ref _buffer, Math.Max(_length + length, 2 * _buffer.Length));
        var taken = _buffer.AsSpan(_length, length);
        _length += length;
        return taken;
    }
}
