namespace GitOpsKafka.Clients.Kafka.Records;

/// <summary>The parts of a record that a producer sets.</summary>
internal readonly ref struct RecordContent
{
    /// <summary>The timestamp in Unix milliseconds, or -1 if the record has none.</summary>
    public long Timestamp { get; init; }

    public bool IsKeyNull { get; init; }

    public ReadOnlySpan<byte> Key { get; init; }

    public bool IsValueNull { get; init; }

    public ReadOnlySpan<byte> Value { get; init; }

    /// <summary>The headers in Kafka's encoding, which starts with their number.</summary>
    public ReadOnlySpan<byte> Headers { get; init; }

    /// <summary>The length of the key, or -1 if it is null.</summary>
    public int KeyLength => IsKeyNull ? -1 : Key.Length;

    /// <summary>The length of the value, or -1 if it is null.</summary>
    public int ValueLength => IsValueNull ? -1 : Value.Length;

    public static RecordContent Of(RecordCursor cursor) =>
        new()
        {
            Timestamp = cursor.Timestamp,
            IsKeyNull = cursor.IsKeyNull,
            Key = cursor.Key,
            IsValueNull = cursor.IsValueNull,
            Value = cursor.Value,
            Headers = cursor.Headers,
        };
}
