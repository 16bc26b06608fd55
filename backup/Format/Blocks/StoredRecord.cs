namespace GitOpsKafka.Backup.Format.Blocks;

/// <summary>A record in a <see cref="DecodedBlock"/>. Its spans are valid until the next record is read.</summary>
internal readonly ref struct StoredRecord
{
    public StoredRecord(long offset, long timestamp, bool isLogAppendTime, ReadOnlySpan<byte> body)
    {
        Offset = offset;
        Timestamp = timestamp;
        IsLogAppendTime = isLogAppendTime;
        Body = body;

        var reader = new ByteReader(body);
        Key = reader.ReadNullable(out var isKeyNull);
        Value = reader.ReadNullable(out var isValueNull);
        Headers = reader.Rest;
        IsKeyNull = isKeyNull;
        IsValueNull = isValueNull;
    }

    /// <summary>The offset in the source partition.</summary>
    public long Offset { get; }

    /// <summary>Milliseconds since 1970, or -1 if the record has no timestamp.</summary>
    public long Timestamp { get; }

    public bool IsLogAppendTime { get; }

    /// <summary>The compressed batch that contains the record. Null if the record is stored by itself.</summary>
    public StoredBatch? Batch { get; init; }

    /// <summary>The key, the value and the headers, exactly as in a record of Kafka's format 2.</summary>
    public ReadOnlySpan<byte> Body { get; }

    public ReadOnlySpan<byte> Key { get; }

    public bool IsKeyNull { get; }

    public ReadOnlySpan<byte> Value { get; }

    public bool IsValueNull { get; }

    /// <summary>The headers in Kafka's encoding, starting with their count.</summary>
    public ReadOnlySpan<byte> Headers { get; }
}
