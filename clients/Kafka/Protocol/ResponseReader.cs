using System.Buffers.Binary;
using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;

namespace GitOpsKafka.Clients.Kafka.Protocol;

/// <summary>Parses the next fields of a response.</summary>
internal delegate T FieldReader<out T>(ref ResponseReader response);

/// <summary>Parses the fields that follow the number of a partition.</summary>
internal delegate T PartitionFieldReader<out T>(PartitionId partition, ref ResponseReader response);

/// <summary>
/// Reads the response to a <see cref="RequestWriter"/> sequentially. Every read throws an <see cref="IOException"/>
/// if the data is truncated or malformed.
/// </summary>
internal ref struct ResponseReader
{
    private ReadOnlySpan<byte> _remaining;
    private bool _isFlexible;

    /// <summary>Starts reading after the response header.</summary>
    /// <param name="response">The response, without its size prefix.</param>
    /// <param name="isFlexible">The result of <see cref="ApiKeys.IsFlexible"/> for the request.</param>
    public ResponseReader(ReadOnlySpan<byte> response, bool isFlexible = true)
    {
        _remaining = response;
        _isFlexible = isFlexible;
        ReadInt32(); // correlation id
        SkipTaggedFields();
    }

    /// <summary>The version of the request. Only <see cref="Parse"/> sets it.</summary>
    public short Version { get; private init; }

    /// <summary>Parses a response, after its throttle time if it starts with one.</summary>
    public static T Parse<T>(ApiKey apiKey, short version, ReadOnlySpan<byte> bytes, FieldReader<T> read)
    {
        var response = new ResponseReader(bytes, apiKey.IsFlexible(version)) { Version = version };
        if (apiKey is not (ApiKey.Produce or ApiKey.DescribeQuorum or ApiKey.ReadShareGroupState))
            response.ReadInt32(); // throttle time
        return read(ref response);
    }

    /// <summary>Starts reading data that does not begin with the usual response header.</summary>
    public static ResponseReader WithoutHeader(ReadOnlySpan<byte> bytes, bool isFlexible = true) =>
        new() { _remaining = bytes, _isFlexible = isFlexible };

    public byte ReadByte() => Take(1)[0];

    public short ReadInt16() => BinaryPrimitives.ReadInt16BigEndian(Take(2));

    public int ReadInt32() => BinaryPrimitives.ReadInt32BigEndian(Take(4));

    public long ReadInt64() => BinaryPrimitives.ReadInt64BigEndian(Take(8));

    public double ReadFloat64() => BinaryPrimitives.ReadDoubleBigEndian(Take(8));

    public string? ReadString()
    {
        var length = ReadStringLength();
        return length < 0 ? null : Encoding.UTF8.GetString(Take(length));
    }

    /// <summary>Reads a string without decoding it. A null string is returned as empty.</summary>
    public ReadOnlySpan<byte> ReadUtf8() => Take(Math.Max(ReadStringLength(), 0));

    /// <summary>Reads a byte array without copying it. A null array is returned as empty.</summary>
    public ReadOnlySpan<byte> ReadBytes() => Take(ReadArrayLength());

    /// <summary>Reads the error code and the message of one item of a write.</summary>
    /// <exception cref="NotControllerException">The whole request must be sent to another broker.</exception>
    public Error ReadItemError(bool hasMessage = true)
    {
        var error = new Error((ErrorCode)ReadInt16(), (hasMessage ? ReadString() : null) ?? "");
        return error.Code == ErrorCode.NotController ? throw new NotControllerException() : error;
    }

    /// <summary>Reads an error code and its message.</summary>
    /// <returns>Always true, which is the result of a request that returns nothing else.</returns>
    /// <inheritdoc cref="KafkaErrors.ThrowIfError" path="/exception"/>
    public bool ReadSuccess(string operation)
    {
        KafkaErrors.ThrowIfError(operation, ReadInt16(), ReadString());
        return true;
    }

    public Guid ReadUuid() => new(Take(16), bigEndian: true);

    public ImmutableArray<int> ReadInt32Array()
    {
        var values = new List<int>();
        for (var count = ReadArrayLength(); count > 0; count--)
            values.Add(ReadInt32());
        return [.. values];
    }

    public List<string> ReadStringArray()
    {
        var values = new List<string>();
        for (var count = ReadArrayLength(); count > 0; count--)
            values.Add(ReadString() ?? "");
        return values;
    }

    /// <summary>Reads an array of structures, and skips the tagged fields of each.</summary>
    public List<T> ReadArray<T>(FieldReader<T> read)
    {
        var items = new List<T>();
        for (var count = ReadArrayLength(); count > 0; count--)
        {
            items.Add(read(ref this));
            SkipTaggedFields();
        }

        return items;
    }

    /// <summary>Reads an array of topics, each with one structure for each of its partitions.</summary>
    public List<T> ReadPartitions<T>(PartitionFieldReader<T> read)
    {
        var items = new List<T>();
        for (var topics = ReadArrayLength(); topics > 0; topics--)
        {
            var topic = ReadString() ?? "";
            items.AddRange(ReadArray((ref item) => read(new PartitionId(topic, item.ReadInt32()), ref item)));
            SkipTaggedFields();
        }

        return items;
    }

    /// <summary>Reads an array of structures that have a key. The last one wins if a key is repeated.</summary>
    public Dictionary<TKey, TValue> ReadMap<TKey, TValue>(FieldReader<(TKey, TValue)> read)
        where TKey : notnull => ToMap(ReadArray(read));

    /// <summary>Like <see cref="ReadPartitions"/>, with the partition as the key of each structure.</summary>
    public Dictionary<PartitionId, T> ReadByPartition<T>(PartitionFieldReader<T> read) =>
        ToMap(ReadPartitions((partition, ref item) => (partition, read(partition, ref item))));

    /// <summary>Moves to the only result in the response to a request about one resource.</summary>
    public void MoveToSingleResult()
    {
        if (ReadArrayLength() != 1)
            throw Malformed();
    }

    /// <summary>Reads the number of items in the array that follows. A null array has 0 items.</summary>
    public int ReadArrayLength()
    {
        var items = _isFlexible ? ReadVarInt() - 1 : ReadInt32();
        // Each item takes at least one byte. This check keeps a bogus length from causing a long loop.
        return items > _remaining.Length ? throw Malformed() : Math.Max(items, 0);
    }

    /// <summary>Skips the tagged fields that end a structure, which newer brokers may add.</summary>
    public void SkipTaggedFields()
    {
        for (var tags = ReadTagCount(); tags > 0; tags--)
            ReadTaggedField(out _);
    }

    /// <summary>Reads the number of tagged fields that follow, which is 0 if the version is not flexible.</summary>
    public int ReadTagCount() => _isFlexible ? ReadVarInt() : 0;

    /// <summary>Reads one tagged field and returns its tag.</summary>
    public int ReadTaggedField(out ResponseReader field)
    {
        var tag = ReadVarInt();
        field = WithoutHeader(Take(ReadVarInt()));
        return tag;
    }

    private int ReadStringLength() => _isFlexible ? ReadVarInt() - 1 : ReadInt16();

    private int ReadVarInt()
    {
        var value = 0;
        for (var shift = 0; shift < 28; shift += 7)
        {
            var next = ReadByte();
            value |= (next & 0x7f) << shift;
            if (next < 0x80)
                return value;
        }

        throw Malformed();
    }

    private ReadOnlySpan<byte> Take(int length)
    {
        if (length > _remaining.Length)
            throw Malformed();
        var taken = _remaining[..length];
        _remaining = _remaining[length..];
        return taken;
    }

    private static Dictionary<TKey, TValue> ToMap<TKey, TValue>(List<(TKey, TValue)> items)
        where TKey : notnull
    {
        var map = new Dictionary<TKey, TValue>(items.Count);
        foreach (var (key, value) in items)
            map[key] = value;
        return map;
    }

    private static IOException Malformed() => new("the broker's response is malformed");
}
