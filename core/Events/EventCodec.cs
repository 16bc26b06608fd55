using System.Buffers;
using System.Text.Unicode;

namespace GitOpsKafka.Core.Events;

/// <summary>
/// Converts between an <see cref="EventEnvelope"/> and bytes. The format is CloudEvents 1.0 JSON in structured mode,
/// with the extensions <c>partitionkey</c>, <c>producer</c>, <c>sequence</c>, <c>chain</c> and <c>traceparent</c>. The
/// bytes are in the canonical form of RFC 8785, so equal events have equal bytes, and any other encoding of an event is
/// distinguishable from the published one. Thread-safe. Sources:
/// https://github.com/cloudevents/spec/blob/v1.0.2/cloudevents/formats/json-format.md,
/// https://github.com/cloudevents/spec/blob/v1.0.2/cloudevents/bindings/kafka-protocol-binding.md.
/// </summary>
public static class EventCodec
{
    /// <summary>The value of the record header <c>content-type</c>.</summary>
    public const string ContentType = "application/cloudevents+json; charset=utf-8";

    private static readonly JsonWriterOptions WriterOptions = new() { MaxDepth = EventJson.MaxDepth };

    private static readonly JsonDocumentOptions ReaderOptions = new()
    {
        MaxDepth = EventJson.MaxDepth,
        AllowDuplicateProperties = false,
    };

    public static byte[] Encode(EventEnvelope envelope) => WithChain(EncodeWithoutChain(envelope), envelope.Chain);

    /// <summary>
    /// Decodes a record. Never throws on invalid input, because other clients can write to the topic; see
    /// <see cref="DecodedEvent"/>.
    /// </summary>
    public static DecodedEvent Decode(ReadOnlyMemory<byte> bytes)
    {
        try
        {
            using var document = Parse(bytes);
            return Decode(document.RootElement, EventAttributes.Read(document.RootElement));
        }
        catch (Exception exception) when (IsMalformed(exception))
        {
            return new DecodedEvent.Malformed(exception.Message);
        }
    }

    /// <summary>
    /// Returns the position in a chain that the record claims, even if this release does not know the event type.
    /// Returns null if the record is not an event.
    /// </summary>
    public static ChainHead? LinkOf(ReadOnlyMemory<byte> bytes)
    {
        try
        {
            using var document = Parse(bytes);
            var attributes = EventAttributes.Read(document.RootElement);
            return new ChainHead(attributes.Producer, attributes.Sequence, attributes.Chain);
        }
        catch (Exception exception) when (IsMalformed(exception))
        {
            return null;
        }
    }

    internal static byte[] EncodeWithoutChain(EventEnvelope envelope)
    {
        var output = new ArrayBufferWriter<byte>(2048);
        using (var json = new Utf8JsonWriter(output, WriterOptions))
            Write(json, envelope);
        using var document = JsonDocument.Parse(output.WrittenMemory, ReaderOptions);
        return CanonicalJson.Write(document.RootElement);
    }

    /// <summary>Prepends the <c>chain</c> attribute, which is the first attribute in canonical order.</summary>
    internal static byte[] WithChain(byte[] body, string chain) =>
        [.. Encoding.UTF8.GetBytes($"{{\"chain\":\"{chain}\","), .. body.AsSpan(1)];

    /// <summary>Returns the bytes that were hashed, or null if the record is not in canonical form.</summary>
    internal static byte[]? WithoutChain(JsonElement json, ReadOnlySpan<byte> bytes)
    {
        var prefixLength = WithChain("{"u8.ToArray(), json.GetProperty("chain").GetString()!).Length;
        return CanonicalJson.Write(json).AsSpan().SequenceEqual(bytes) ? [(byte)'{', .. bytes[prefixLength..]] : null;
    }

    /// <summary>Parses the JSON of a record.</summary>
    /// <exception cref="FormatException">The bytes are not UTF-8.</exception>
    /// <exception cref="JsonException">The text is not JSON, or it has a duplicate property.</exception>
    internal static JsonDocument Parse(ReadOnlyMemory<byte> bytes) =>
        Utf8.IsValid(bytes.Span) ? JsonDocument.Parse(bytes, ReaderOptions) : throw new FormatException("not UTF-8");

    /// <summary>
    /// Returns whether invalid input caused the exception. An unpaired surrogate causes an InvalidOperationException,
    /// and a number outside the range of a double causes a NotSupportedException.
    /// </summary>
    internal static bool IsMalformed(Exception exception) =>
        exception is FormatException or JsonException or InvalidOperationException or NotSupportedException;

    private static DecodedEvent Decode(JsonElement json, EventAttributes attributes)
    {
        if (!EventTypes.ByName.TryGetValue(attributes.Type, out var type))
            return new DecodedEvent.Unknown(attributes.Id, attributes.Type, attributes.Subject);
        if (
            !json.TryGetProperty("data", out var data)
            || data.Deserialize(type, EventJson.Options) is not PlatformEvent payload
        )
            return new DecodedEvent.Malformed("data is missing");
        if (
            payload.EventType != attributes.Type
            || payload.About != attributes.Subject
            || attributes.PartitionKey != attributes.Subject.ToString()
        )
            return new DecodedEvent.Malformed("type, subject and partitionkey do not match the data");
        return new DecodedEvent.Known(
            new EventEnvelope(
                attributes.Id,
                attributes.Source,
                attributes.Subject,
                attributes.Time,
                payload,
                attributes.Producer,
                attributes.Sequence,
                attributes.Chain,
                attributes.TraceParent
            )
        );
    }

    private static void Write(Utf8JsonWriter json, EventEnvelope envelope)
    {
        json.WriteStartObject();
        json.WriteString("specversion", "1.0");
        json.WriteString("id", envelope.Id);
        json.WriteString("source", envelope.Source);
        json.WriteString("type", envelope.Data.EventType);
        json.WriteString("subject", envelope.Subject.ToString());
        json.WriteString("time", envelope.Time.UtcDateTime.ToString("O", CultureInfo.InvariantCulture));
        json.WriteString("datacontenttype", "application/json");
        json.WriteString("partitionkey", envelope.Subject.ToString());
        json.WriteString("producer", envelope.Producer);
        json.WriteString("sequence", envelope.Sequence.ToString(CultureInfo.InvariantCulture));
        if (envelope.TraceParent is not null)
            json.WriteString("traceparent", envelope.TraceParent);
        json.WritePropertyName("data");
        JsonSerializer.Serialize(json, envelope.Data, envelope.Data.GetType(), EventJson.Options);
        json.WriteEndObject();
    }
}
