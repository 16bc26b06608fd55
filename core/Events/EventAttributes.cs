namespace GitOpsKafka.Core.Events;

/// <summary>All attributes of an event except its data. Immutable.</summary>
internal sealed record EventAttributes(
    string Id,
    string Source,
    string Type,
    ResourceKey Subject,
    DateTimeOffset Time,
    string PartitionKey,
    string Producer,
    long Sequence,
    string Chain,
    string? TraceParent
)
{
    /// <summary>Reads the attributes from the JSON of an event.</summary>
    /// <exception cref="FormatException">An attribute is missing or invalid. The message names it.</exception>
    public static EventAttributes Read(JsonElement json)
    {
        if (json.ValueKind != JsonValueKind.Object)
            throw new FormatException("not a JSON object");
        if (ReadString(json, "specversion") is not "1.0")
            throw new FormatException("specversion is not 1.0");
        return new EventAttributes(
            ReadString(json, "id"),
            ReadString(json, "source"),
            ReadString(json, "type"),
            ResourceKey.Parse(ReadString(json, "subject")),
            ReadTime(ReadString(json, "time")),
            ReadString(json, "partitionkey"),
            ReadString(json, "producer"),
            ReadSequence(ReadString(json, "sequence")),
            ReadChain(ReadString(json, "chain")),
            json.TryGetProperty("traceparent", out _) ? ReadString(json, "traceparent") : null
        );
    }

    private static string ReadString(JsonElement json, string name) =>
        json.Text(name) is { Length: > 0 } text
            ? text
            : throw new FormatException($"attribute {name} is missing, empty or not a string");

    private static DateTimeOffset ReadTime(string text) =>
        TimeText.TryParse(text)?.ToUniversalTime() ?? throw new FormatException("time is not an RFC 3339 timestamp");

    private static long ReadSequence(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var sequence) && sequence > 0
            ? sequence
            : throw new FormatException("sequence is not a positive decimal number");

    private static string ReadChain(string text) =>
        text.Length == 64 && text.All(char.IsAsciiHexDigitLower)
            ? text
            : throw new FormatException("chain is not 64 lowercase hex digits");
}
